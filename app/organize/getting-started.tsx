import { redirect } from 'next/navigation'
import type { ReactNode } from 'react'
import { SetupChecklist } from '#components/sample/setup-checklist.tsx'
import { currentActor } from '#lib/auth/current-request'
import { paths } from '#lib/paths'
import { getSetupChecklist } from '#lib/sample/setup-checklist'
import { currentSite } from '#lib/site/cached-settings'
import { hideChecklist } from './actions.ts'

/** Redirects to the welcome page while the site is empty. For a new community, shows the setup checklist. */
export async function GettingStarted(): Promise<ReactNode> {
  const { stage } = await currentSite()
  if (stage === 'empty') redirect(paths.welcome())
  if (stage !== 'starting') return null
  const done = await getSetupChecklist(await currentActor())
  return done && <SetupChecklist done={done} hide={hideChecklist} />
}
