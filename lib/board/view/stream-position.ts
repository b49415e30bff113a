/** A reader's position in a stream: the version and the kind of view. Each frame has it as its id. */
export type StreamPosition = { version: number; kind: string }

/** Formats a position as a frame's id. */
export function formatStreamPosition({ version, kind }: StreamPosition): string {
  return `${version}.${kind}`
}

/**
 * Parses a frame's id, from `?since=` or Last-Event-ID. Null if it is invalid; the reader then starts from the whole
 * view.
 */
export function parseStreamPosition(text: string | null): StreamPosition | null {
  const [, version, kind] = /^(\d{1,9})\.([a-z]{1,20})$/.exec(text ?? '') ?? []
  return version !== undefined && kind !== undefined ? { version: Number(version), kind } : null
}
