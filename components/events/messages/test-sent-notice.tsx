import type { ReactNode } from 'react'
import type { FormState } from '#components/ui/form/form-state.ts'
import { Notice } from '#components/ui/notice.tsx'
import { t } from '#lib/translation/t'

/** Confirms Send me a test. A test saves nothing, so its action returns what was typed, and loads no new page. */
export function TestSentNotice({ state: { failure, values } }: { state: FormState }): ReactNode {
  if (failure || values.intent !== 'try') return null

  return <Notice tone="success" title={t('It’s on its way to you. Check your inbox.')} first />
}
