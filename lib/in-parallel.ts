/** Like `Promise.all`, with a name for each value. */
export async function inParallel<T extends object>(fields: T): Promise<{ [Name in keyof T]: Awaited<T[Name]> }> {
  const entries = Object.entries(fields).map(async ([name, value]) => [name, await value])

  return Object.fromEntries(await Promise.all(entries))
}
