export function withCurrentQueryString(address: string, query: Record<string, string | string[] | undefined>): string {
  const pairs = Object.entries(query).flatMap(([name, value = []]) => [value].flat().map((one) => [name, one]))
  return pairs.length > 0 ? `${address}?${new URLSearchParams(pairs)}` : address
}
