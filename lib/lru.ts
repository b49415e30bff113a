import { LRUCache } from 'lru-cache'

/** Creates a cache of the `size` most recently used values. It stores neither null nor a rejected promise. */
export function lruCache<Value>(size: number): (key: string, make: () => Value) => Value {
  const values = new LRUCache<string, NonNullable<Value>>({ max: size })

  return (key, make) => {
    const known = values.get(key)
    if (known !== undefined) return known

    const value = make()
    if (value instanceof Promise) value.catch(() => values.peek(key) === value && values.delete(key))
    values.set(key, value ?? undefined)
    return value
  }
}
