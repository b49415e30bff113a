/** The tab's `sessionStorage`. Null on the server, and in browsers that block site data, where accessing it throws. */
export function tabStorage(): Storage | null {
  // From version 25 on, Node has one too, which all requests would share.
  if (typeof window === 'undefined') return null

  try {
    return sessionStorage
  } catch {
    return null
  }
}

/** The device's `localStorage`, which all tabs share and which outlasts them. Null where `tabStorage` is. */
export function deviceStorage(): Storage | null {
  if (typeof window === 'undefined') return null

  try {
    return localStorage
  } catch {
    return null
  }
}
