import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { runInNewContext } from 'node:vm'
import { z } from 'zod'

const boardPage = '(board)/events/[slug]/board/page'

/** What we read of Next's list of a page's files. Next has no API for it. */
const manifestSchema = z.object({
  entryJSFiles: z.record(z.string(), z.array(z.string())),
  entryCSSFiles: z.record(z.string(), z.array(z.object({ path: z.string() }))),
})

let files: string[] | undefined
let stylesheets: string[] | undefined

/** The scripts and stylesheets below /_next/ that a board needs beyond those of every page. None in development. */
export function boardPageFiles(): readonly string[] {
  const build = process.env.QUORUM_BUILD
  if (!build) return []

  files ??= readBoardPageFiles(build)
  return files
}

/** The stylesheets below /_next/ that every page has. None in development. */
export function siteStylesheets(): readonly string[] {
  const build = process.env.QUORUM_BUILD
  if (!build) return []

  stylesheets ??= (readManifest(build).entryCSSFiles['[project]/app/layout'] ?? []).map(({ path }) => path)
  return stylesheets
}

function readBoardPageFiles(build: string): string[] {
  const { entryJSFiles, entryCSSFiles } = readManifest(build)
  const filesOf = (entry: string) => [
    ...(entryJSFiles[`[project]/app/${entry}`] ?? []),
    ...(entryCSSFiles[`[project]/app/${entry}`] ?? []).map(({ path }) => path),
  ]

  const onEveryPage = filesOf('layout')
  return filesOf(boardPage).filter((file) => !onEveryPage.includes(file))
}

/** The manifest is a script that sets a global variable. */
function readManifest(build: string): z.infer<typeof manifestSchema> {
  const file = join(/* turbopackIgnore: true */ build, 'server', 'app', `${boardPage}_client-reference-manifest.js`)
  const globals: { __RSC_MANIFEST?: Record<string, unknown> } = {}
  runInNewContext(readFileSync(/* turbopackIgnore: true */ file, 'utf8'), globals)

  return manifestSchema.parse(globals.__RSC_MANIFEST?.[`/${boardPage}`])
}
