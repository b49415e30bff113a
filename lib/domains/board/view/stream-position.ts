/** How far a client has read a board's stream: the board's version and the kind of view. Sent as the event's id. */
export type StreamPosition = { version: number; kind: string }

/** Formats a position as the id of a Server-Sent Event, such as `42.public`. */
export function formatStreamPosition({ version, kind }: StreamPosition): string {
  return `${version}.${kind}`
}

/** Parses a position from `?since=` or Last-Event-ID. Null if it is invalid; the client then gets the whole view. */
export function parseStreamPosition(text: string | null): StreamPosition | null {
  const [, version, kind] = /^(\d{1,9})\.([a-z]{1,20})$/.exec(text ?? '') ?? []
  return version !== undefined && kind !== undefined ? { version: Number(version), kind } : null
}
