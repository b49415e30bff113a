import { posix } from 'node:path'

/** Extensions to try, since site generators and notes apps omit or change them in links. */
const extensions = ['', '.md', '.markdown', '.txt', '/README.md', '/index.md']

/**
 * Returns a function that finds a link's target among `paths`. It tries the link relative to the linking file, then
 * relative to the root, then as the end of a path, as Obsidian does.
 */
export function makeLinkedFileResolver(paths: readonly string[]): (target: string, from: string) => string | null {
  const byEnd = new Map<string, string>()
  for (const path of paths.toSorted((a, b) => b.length - a.length)) {
    const parts = path.toLowerCase().split('/')
    for (let at = Math.max(1, parts.length - 10); at < parts.length; at++) byEnd.set(parts.slice(at).join('/'), path)
  }
  const whole = new Map(paths.map((path) => [path.toLowerCase(), path]))
  return (target, from) => {
    const wanted = target.normalize().replace(/\.html?$|\/$/, '')
    if (!wanted) return null
    const among = (files: Map<string, string>, folder: string) =>
      extensions.map((ending) => files.get(posix.join(folder, wanted + ending).toLowerCase())).find(Boolean)
    return among(whole, posix.dirname(from)) ?? among(whole, '.') ?? among(byEnd, '.') ?? null
  }
}
