import { CircleCheck } from 'lucide'
import type { ReactNode } from 'react'
import { Card } from '#components/ui/card.tsx'
import type { FormAction } from '#components/ui/form/form-state.ts'
import { SingleButtonForm } from '#components/ui/form/single-button-form.tsx'
import { Icon } from '#components/ui/icon.tsx'
import { SubmitButton } from '#components/ui/submit-button.tsx'
import { tRich } from '#components/ui/t-rich.ts'
import { TextLink } from '#components/ui/text-link.tsx'
import type { FirstSteps } from '#domains/sample/setup-checklist'
import type { Env } from '#lib/env'
import { paths } from '#lib/paths'
import { t, tIn } from '#lib/translation/t'

const commandClass = 'mt-1 block text-fine text-ink wrap-anywhere'

type Step = { title: string; hint: ReactNode; href: string | null; isDone: boolean }

function stepsOf(done: FirstSteps, mode: Env['mode']): Step[] {
  const event = {
    title: t('Create your first event'),
    hint: t('One date, or one that repeats.'),
    href: paths.organizeNewEvent(),
    isDone: done.event,
  }
  const people = {
    title: t('Bring your people'),
    hint: t('Paste addresses, or upload a list.'),
    href: paths.organizeImport(),
    isDone: done.people,
  }
  const email = {
    title: t('Send a test email'),
    hint: t('Make sure invitations will arrive.'),
    href: paths.organizeMail(),
    isDone: done.email,
  }
  const online = { title: t('Put the site online'), hint: <HowToGoOnline />, href: null, isDone: false }

  return [event, people, mode === 'local' ? online : email]
}

/** Only a clone has `deploy`. The package and the container both set QUORUM_HOME. */
function HowToGoOnline(): ReactNode {
  if (process.env.QUORUM_CONTAINER)
    return tRich('Run the container on your server, with {setting} and the settings for email.', {
      setting: <code>SITE_URL</code>,
    })

  if (process.env.QUORUM_HOME)
    return tRich('Install the package on your server, and run this in its folder with a backup: {command}', {
      command: <code className={commandClass}>sudo npx quorum setup --backup FILE</code>,
    })

  return tRich('Run this with your server’s address: {command}', {
    command: <code className={commandClass}>npm run deploy -- root@meet.example.org</code>,
  })
}

type Props = { done: FirstSteps; mode: Env['mode']; hide: FormAction }

export function SetupChecklist({ done, mode, hide }: Props): ReactNode {
  const steps = stepsOf(done, mode)

  return (
    <Card as="section" aria-labelledby="first-steps" className="mt-6">
      <div className="flex flex-wrap items-center justify-between gap-x-4">
        <h2 id="first-steps" className="text-title">
          {steps.every(({ isDone }) => isDone) ? t('You’re all set') : t('First steps')}
        </h2>
        <SingleButtonForm action={hide} fields={{}}>
          <SubmitButton variant="secondary" size="small">
            {t('Hide checklist')}
          </SubmitButton>
        </SingleButtonForm>
      </div>
      <ol className="mt-5 grid gap-5 md:grid-cols-3">
        {steps.map(({ title, hint, href, isDone }, at) => (
          <li key={title} className="flex items-start gap-3">
            {isDone ? (
              <span className="text-yes">
                <Icon of={CircleCheck} size={28} />
              </span>
            ) : (
              <span
                aria-hidden="true"
                className="fact grid size-7 shrink-0 place-items-center rounded-full border-2 border-rim"
              >
                {at + 1}
              </span>
            )}
            <div>
              {href ? <TextLink href={href}>{title}</TextLink> : <p className="font-semibold">{title}</p>}
              <p className="text-muted">{isDone ? tIn('status', 'Done') : hint}</p>
            </div>
          </li>
        ))}
      </ol>
      <p className="mt-5 text-muted">
        {tRich('Been meeting for a while? <link>Import your events, notes, and links</link>.', {
          link: <TextLink href={paths.organizeImport()} />,
        })}
      </p>
    </Card>
  )
}
