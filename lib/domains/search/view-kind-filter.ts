const kindPart = /(?<=^|\s)kind:(\S+)\s*/i

/** The value of the `kind:` filter in a typed search, or an empty string if the search has no such filter. */
export function kindFilterValueOf(typed: string): string {
  return kindPart.exec(typed)?.[1]?.toLowerCase() ?? ''
}

export function withKindFilter(typed: string, kind: string): string {
  const rest = typed.replace(kindPart, '').trim()
  return kind ? `${rest} kind:${kind}`.trim() : rest
}
