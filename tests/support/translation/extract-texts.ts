import { existsSync, readFileSync } from 'node:fs'
import { posix } from 'node:path'
import { createItem, createPoFile, type PoItem, parsePo, stringifyPo } from 'pofile-ts'
import { pathOfAlias } from '#lib/cli/package/import-aliases'
import { languages } from '#lib/language'
import { type Area, areaOfPath, areas } from '#lib/translation/areas'
import { catalogFileOf } from '#lib/translation/catalogs'
import { messageKeyOf } from '#lib/translation/t'
import { type SourceFile, translationCallsIn } from './source-texts.ts'

function importedPathsOf({ path, nodes }: SourceFile): string[] {
  return nodes.flatMap(({ source, importKind, exportKind }) => {
    const name = (importKind ?? exportKind) === 'type' ? '' : (source?.value ?? '')
    if (name.startsWith('#')) return pathOfAlias(name)
    return name.startsWith('.') ? posix.join(posix.dirname(path), name) : []
  })
}

/** The files that run in the browser on an area's pages: client components, and what they import. */
function browserFilesOf(area: Area, files: readonly SourceFile[]): Set<string> {
  const byPath = new Map(files.map((file) => [file.path, file]))
  const [onServer, inBrowser] = [new Set<string>(), new Set<string>()]
  const visit = (path: string, isClient: boolean): void => {
    const file = byPath.get(path)
    const directive = file?.nodes.find((node) => node.directive)?.directive
    const seen = isClient || directive === 'use client' ? inBrowser : onServer
    if (!file || directive === 'use server' || seen.has(path)) return
    seen.add(path)
    for (const imported of importedPathsOf(file)) visit(imported, seen === inBrowser)
  }
  for (const { path } of files) {
    const route = /^app(.*)\/(page|layout|error|not-found)\.tsx$/.exec(path)?.[1]
    if (route === '' || (route && areaOfPath(route.replace(/\/\(\w+\)/g, '')) === area)) visit(path, false)
  }
  return inBrowser
}

export const keyOf = ({ msgid, msgctxt }: PoItem) => messageKeyOf(msgid, msgctxt)

/** All texts, sorted by their English, so that moving code changes no catalog. */
function extractItems(files: readonly SourceFile[]): PoItem[] {
  const browserFiles = areas.map((area) => browserFilesOf(area, files))
  const uses = files.flatMap((file) =>
    translationCallsIn(file).flatMap(({ english, context }) => (english ? { english, context, path: file.path } : [])),
  )
  const items = [...Map.groupBy(uses, ({ english, context }) => messageKeyOf(english, context)).values()].map(
    (same) => {
      const shownIn = areas.filter((_, at) => same.some(({ path }) => browserFiles[at]?.has(path)))
      const extractedComments = shownIn[0] ? [`Sent to browsers: ${shownIn.join(', ')}`] : []
      const msgid = same[0]?.english ?? ''
      return {
        ...createItem(),
        msgid,
        msgctxt: same[0]?.context ?? null,
        extractedComments,
        flags: msgid.includes('{') ? { 'icu-message-format': true } : {},
      }
    },
  )
  return items.sort((one, other) => (keyOf(one) < keyOf(other) ? -1 : 1))
}

/** The template and each catalog as they should be, by path. The translation of a text that is gone becomes a comment. */
export function updatedCatalogsOf(files: readonly SourceFile[]): Map<string, string> {
  const items = extractItems(files)
  const names = new Set(Object.values(languages).map(({ catalog }) => catalog))
  return new Map(
    [...names].map((name) => {
      const path = catalogFileOf(name)
      const po = existsSync(path) ? parsePo(readFileSync(path, 'utf8')) : createPoFile()
      const saved = new Map(po.items.map((item) => [keyOf(item), item]))
      const current = items.map((item) => {
        const { msgstr = [''], comments = [], flags = {} } = saved.get(keyOf(item)) ?? {}
        saved.delete(keyOf(item))
        return { ...item, msgstr, comments, flags: { ...flags, ...item.flags } }
      })
      const gone = [...saved.values()].flatMap((item) => (item.msgstr[0] ? { ...item, obsolete: true } : []))
      const headers = {
        ...po.headers,
        'Project-Id-Version': 'Quorum',
        Language: name ?? '',
        'MIME-Version': '1.0',
        'Content-Type': 'text/plain; charset=UTF-8',
        'Content-Transfer-Encoding': '8bit',
      }
      const filled = Object.fromEntries(Object.entries(headers).filter(([, value]) => value))
      return [path, stringifyPo({ ...po, headers: filled, items: [...current, ...gone] }, { foldLength: 0 })]
    }),
  )
}
