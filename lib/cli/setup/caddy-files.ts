import { existsSync, globSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { dirname, join, resolve } from 'node:path'
import { caddyGlobalOptions, readIfExists, replaceFile, setupMarker } from './files.ts'
import { type CaddyLine, parseCaddyfile } from './parse-caddyfile.ts'

// What `setup` writes into Caddy's folder. It only ever adds lines to an operator's files.

/** Texts by their paths. They are read and written as Latin-1, which keeps every byte, whatever the encoding. */
type Texts = Map<string, string>

const byteOrderMark = /^\xEF\xBB\xBF/

const linesOf = (text: string) => parseCaddyfile(text.replace(byteOrderMark, '   '))
const named = (lines: CaddyLine[], name: string) => lines.filter(({ words }) => words[0] === name)
const globalBlockOf = (text: string) => linesOf(text).find(({ words }) => words.length === 0)

/**
 * Writes the site's file, imports it, and keeps requests out of Caddy's logs. If `load` fails, all files are put back, so that
 * Caddy's other sites still start after a reboot.
 * @param site - null for a site that someone has installed by hand
 */
export async function writeCaddyFiles(folder: string, site: string | null, load: () => Promise<void>): Promise<void> {
  const mainFile = join(folder, 'Caddyfile')
  const siteFile = join(folder, 'quorum.caddy')
  using undo = new DisposableStack()

  if (site !== null) {
    const earlier = readIfExists(siteFile)
    undo.defer(() => (earlier ? replaceFile(siteFile, earlier) : rmSync(siteFile, { force: true })))
    replaceFile(siteFile, setupMarker + site)
  }

  const before = readWithImports(mainFile)
  const after = withoutLoggedRequests(before, mainFile)
  if (site !== null && !before.has(siteFile)) after.set(mainFile, `${after.get(mainFile)}\nimport ${siteFile}\n`)

  // Written in place, so that each file keeps its owner, its mode and its links.
  for (const [file, text] of before) {
    if (after.get(file) === text) continue
    undo.defer(() => writeFileSync(file, text, 'latin1'))
    writeFileSync(file, after.get(file) ?? text, 'latin1')
  }

  await load()
  undo.move()
}

/** Reads a Caddyfile, and the files that it imports outside of any block. */
function readWithImports(file: string, texts: Texts = new Map()): Texts {
  const text = existsSync(file) ? readFileSync(file, 'latin1') : ''
  texts.set(file, text)

  for (const { words } of named(linesOf(text), 'import'))
    for (const imported of globSync(resolve(dirname(file), words[1] ?? '')))
      if (!texts.has(imported) && statSync(imported, { throwIfNoEntry: false })?.isFile())
        readWithImports(imported, texts)

  return texts
}

/** Only global options can do this. Caddy takes one block of them, before all sites. */
function withoutLoggedRequests(texts: Texts, mainFile: string): Texts {
  for (const [file, text] of texts) {
    const block = globalBlockOf(text)
    if (block) return new Map(texts).set(file, withOurLog(text, block))
  }

  const main = texts.get(mainFile) ?? ''
  const start = byteOrderMark.exec(main)?.[0].length ?? 0
  return new Map(texts).set(mainFile, `${main.slice(0, start)}{\n${caddyGlobalOptions()}}\n\n${main.slice(start)}`)
}

/** Adds our log to a block of global options, and excludes what it discards from the operator's logs. */
function withOurLog(text: string, block: CaddyLine): string {
  const ours = caddyGlobalOptions()
  const exclusion = `exclude ${/^\t*include (.+)/m.exec(ours)?.[1]}`
  const logs = named(block.lines, 'log')

  // A log with `include` takes only what it names. Caddy refuses to exclude other things from it, which our log would do.
  const takesAll = ({ lines }: CaddyLine) => named(lines, 'include').length === 0
  const isDefault = ({ words: [, name = 'default'] }: CaddyLine) => name === 'default'
  const needsOurs = !logs.some((log) => log.words[1] === 'quorum' || (isDefault(log) && !takesAll(log)))
  const hasExclusion = ({ lines }: CaddyLine) => lines.some(({ words }) => words.join(' ') === exclusion)

  // Ours comes last, since Caddy 2.6.2 would forget its effect at a default log below it.
  const withOurs = needsOurs ? withLastLines(text, block, ours) : text
  return logs
    .filter((log) => takesAll(log) && !hasExclusion(log))
    .reduceRight((changed, log) => withLastLines(changed, log, `\t\t${exclusion}\n`), withOurs)
}

/** Adds lines at the end of a line's block, if it has one. */
function withLastLines(text: string, { end }: CaddyLine, lines: string): string {
  if (end === undefined) return text

  const above = text.slice(0, end).replace(/[ \t]{1,80}$/, '')
  return above + (above.endsWith('\n') ? '' : '\n') + lines + text.slice(above.length)
}
