/** Names and email addresses, one per line, to paste into a mail program (RFC 5322). */
export function formatEmailRecipients(people: readonly { name: string; email: string | null }[]): string {
  return people
    .filter(({ email }) => email !== null)
    .map(({ name, email }) => (name ? `"${name.replace(/["\\]/g, '\\$&')}" <${email}>` : email))
    .join(',\n')
}
