import { fail, ok, type Result } from '../../result.ts'
import { skipper } from '../content/settle.ts'
import { readExport } from '../formats/quorum.ts'
import type { Problem, Source } from '../model.ts'
import type { ImportOptions } from '../schema.ts'
import { peopleCount } from '../view.ts'
import type { ExportPlan } from './view.ts'

/** The plan for the export in the folder `root`, and what else the organizer should know before importing it. */
export async function planExport(
  source: Source,
  root: string,
  options: ImportOptions,
): Promise<Result<{ exported: ExportPlan; problems: Problem[] }>> {
  if (options.draft)
    return fail('invalid', 'invalid', 'An export says itself what is published, so it can’t be imported as drafts.')
  const read = await readExport(source.files, root)
  if (!read.ok) return read
  const community = read.value
  const isSkipped = skipper(options.skip)
  const verdicts = community.rows.map((item) => ({
    item,
    outcome: isSkipped(item) ? ('excluded' as const) : ('new' as const),
    note: '',
  }))
  const organizers = community.lists.people.filter(({ role }) => role === 'organizer').map(({ email }) => email)
  const remarks = [
    community.people > 0 && `This also brings ${peopleCount(community.people)}, with their RSVPs and subscriptions.`,
    organizers.length > 0 && `Unless they have an account here, these become organizers: ${organizers.join(', ')}.`,
    source.files.some(({ path }) => !path.startsWith(root)) &&
      'We read only this export. Import the files beside it on their own.',
  ]
  const file = root.slice(0, -1) || (source.name ?? '')
  const problems = remarks.flatMap((message) => (message ? { file, line: null, message } : []))
  return ok({ exported: { community, verdicts }, problems: [...source.problems, ...problems] })
}
