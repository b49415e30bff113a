/** The tab's `sessionStorage`. Null on the server, and in browsers that block site data, where accessing it throws. */
export function tabStorage(): Storage | null {
  try {
    return sessionStorage
  } catch {
    return null
  }
}
