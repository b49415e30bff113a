import { redirect } from 'next/navigation'
import type { ReactNode } from 'react'
import { Checklist } from '#components/sample/checklist.tsx'
import { StartNotice } from '#components/sample/start-notice.tsx'
import { currentActor } from '#lib/auth/current'
import { localOnly } from '#lib/http/local'
import { paths } from '#lib/paths'
import { getFirstSteps } from '#lib/sample/first-steps'
import { currentSite } from '#lib/site/current'
import { hideChecklist } from './actions.ts'

/** Leads an organizer from the sample or an empty site to the welcome page, then through the first steps. */
export async function GettingStarted(): Promise<ReactNode> {
  const { stage } = await currentSite()
  if (stage === 'empty') redirect(paths.welcome())
  if (stage !== 'starting') return <StartNotice stage={stage} local={localOnly().ok} className="mb-6 rounded-field" />
  const done = await getFirstSteps(await currentActor())
  return done && <Checklist done={done} hide={hideChecklist} />
}
