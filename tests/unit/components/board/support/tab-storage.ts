/** A tab's storage. As in a browser, entries are properties of it. */
export function aStorage(): Storage {
  const own = (value: unknown) => ({ value, enumerable: false })
  const storage: Record<string, string> = {}
  return Object.defineProperties(storage, {
    getItem: own((key: string) => storage[key] ?? null),
    setItem: own((key: string, text: string) => {
      storage[key] = text
    }),
    removeItem: own((key: string) => delete storage[key]),
  }) as unknown as Storage
}
