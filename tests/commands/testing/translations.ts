import type { Count } from '#tests/commands/testing/suites'
import { countGaps, type Gaps, readGaps } from '#tests/support/translation/gaps'

/** Counting passes, and gaps are only a warning, so that a contributor needn't write four languages. `.ci/run` fails on them. */
export function countTranslations(catalogs: readonly Gaps[]): Count {
  const counts = countGaps(catalogs)
  if (!counts) return { passed: 1, failed: 0, skipped: 0 }

  const warning = `The translations have ${counts} entries. A pull request may leave them so. To list them: npm run translations -- --check`
  return { passed: 1, failed: 0, skipped: 0, warning }
}

export async function translations(): Promise<Count> {
  return countTranslations([...readGaps().values()])
}
