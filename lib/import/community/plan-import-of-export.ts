import { makeSkipOptionMatcher } from '#lib/import/content/decide-items-to-import'
import { readExport } from '#lib/import/formats/quorum-export'
import type { Problem, Source } from '#lib/import/planned-item-types'
import type { ImportOptions } from '#lib/import/schema'
import { fail, ok, type Result } from '#lib/result'
import { t } from '#lib/translation/t'
import { peopleWarningsOf } from './rules.ts'
import type { ExportPlan } from './view.ts'

export async function planImportOfExport(
  source: Source,
  root: string,
  options: ImportOptions,
): Promise<Result<{ exported: ExportPlan; problems: Problem[] }>> {
  if (options.draft)
    return fail('invalid', 'invalid', t('An export says itself what is published, so it can’t be imported as drafts.'))
  const read = await readExport(source.files, root)
  if (!read.ok) return read
  const community = read.value
  const isSkipped = makeSkipOptionMatcher(options.skip)
  const verdicts = community.rows.map((item) => ({
    item,
    outcome: isSkipped(item) ? ('excluded' as const) : ('new' as const),
    note: '',
  }))
  const file = root.slice(0, -1) || (source.name ?? '')
  const beside = source.files.some(({ path }) => !path.startsWith(root))
    ? [{ file, line: null, message: t('We read only this export. Import the files beside it on their own.') }]
    : []
  const exported = { community, verdicts, file, remarks: peopleWarningsOf(community.lists, 0, file) }
  return ok({ exported, problems: [...source.problems, ...beside] })
}
