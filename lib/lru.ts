/** Creates a cache of the `size` most recently used values. It stores neither null nor a rejected promise. */
export function lruCache<Value>(size: number): (key: string, make: () => Value) => Value {
  const values = new Map<string, Value>()
  return (key, make) => {
    const value = values.get(key) ?? make()
    const isNew = !values.delete(key)
    if (value === null) return value
    if (isNew && value instanceof Promise) value.catch(() => values.get(key) === value && values.delete(key))
    values.set(key, value)
    if (values.size > size) values.delete(values.keys().next().value ?? '')
    return value
  }
}
