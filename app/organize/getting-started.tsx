import { redirect } from 'next/navigation'
import type { ReactNode } from 'react'
import { SetupChecklist } from '#components/sample/setup-checklist.tsx'
import { ConfirmButton } from '#components/ui/confirm-button.tsx'
import { SingleButtonForm } from '#components/ui/form/single-button-form.tsx'
import { Notice } from '#components/ui/notice.tsx'
import { TextLink } from '#components/ui/text-link.tsx'
import { getSetupChecklist } from '#domains/sample/setup-checklist'
import { currentSite } from '#domains/site/cached-settings'
import { env } from '#lib/env'
import { currentActor } from '#lib/http/current-request'
import { paths } from '#lib/paths'
import { t } from '#lib/translation/t'
import { hideChecklist } from './actions.ts'

/** Redirects to the welcome page while the site is empty. For a new community, shows the setup checklist. */
export async function GettingStarted(): Promise<ReactNode> {
  const { stage } = await currentSite()
  if (stage === 'empty') redirect(paths.welcome())
  if (stage === 'sample' && env().mode === 'production')
    return (
      <Notice silent title={t('This site has the sample community.')} className="mt-6">
        <SingleButtonForm action={hideChecklist} fields={{}} className="flex flex-wrap items-center gap-4">
          <TextLink href={paths.welcome()}>{t('Replace it with your own')}</TextLink>
          <ConfirmButton
            question={t('Keep this community?')}
            text={t(
              'Its made-up organizer, subscribers and guests stay until you delete them under People. You can’t replace it later.',
            )}
            yes={t('Keep it')}
            variant="secondary"
            size="small"
          >
            {t('Keep this community')}
          </ConfirmButton>
        </SingleButtonForm>
      </Notice>
    )
  if (stage !== 'starting') return null
  const done = await getSetupChecklist(await currentActor())
  return done && <SetupChecklist done={done} mode={env().mode} hide={hideChecklist} />
}
