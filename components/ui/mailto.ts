/** A mailto link. Escapes characters such as `&` and `?`, which have a meaning in URLs. */
export function mailtoLink(address: string): string {
  const { user, host } = splitEmailAddress(address)
  return `mailto:${encodeURIComponent(user)}@${host}`
}

export function splitEmailAddress(address: string): { user: string; host: string } {
  const at = address.lastIndexOf('@')
  return { user: address.slice(0, at), host: address.slice(at + 1) }
}
