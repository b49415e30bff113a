const longestKey = 80

/** One key for all spellings of a library's tag. It must agree with the SQL function `tag_key`. */
export function tagKey(name: string): string {
  const characters = [...name.replace(/[ /-]+/g, '-')].slice(0, longestKey)

  // PostgreSQL lowers each letter by itself, to one letter. JavaScript would end a word with "ς", and add a dot for "İ".
  return characters.map((character) => [...character.toLowerCase()][0]).join('')
}

/** Each tag once, in its first spelling. */
export function distinctTags(names: readonly string[]): string[] {
  const firsts = new Map<string, string>()
  for (const name of names) {
    const key = tagKey(name)
    if (!firsts.has(key)) firsts.set(key, name)
  }
  return [...firsts.values()]
}
