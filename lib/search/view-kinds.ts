const kindPart = /(?<=^|\s)kind:(\S+)\s*/i

/** The kind that a search is limited to; empty for all. */
export function kindInQuery(typed: string): string {
  return kindPart.exec(typed)?.[1]?.toLowerCase() ?? ''
}

export function withKindFilter(typed: string, kind: string): string {
  const rest = typed.replace(kindPart, '').trim()
  return kind ? `${rest} kind:${kind}`.trim() : rest
}
