import type { ReactNode } from 'react'
import { ButtonLink } from '#components/ui/button.tsx'
import { buttonClass } from '#components/ui/button-class.ts'
import { SubmitButton } from '#components/ui/submit-button.tsx'
import { tRich } from '#components/ui/t-rich.ts'
import type { JoinOption } from '#lib/events/api-meeting-links'
import type { EventView } from '#lib/events/view'
import { paths } from '#lib/paths'
import { t, tIn } from '#lib/translation/t'
import { StartsIn } from './countdown.tsx'
import { JoinCallForm, JoinCallLink } from './join-call.tsx'
import { RefreshAtStartAndEnd } from './refresh-at-start-and-end.tsx'

/**
 * Shows “Starts in 5 minutes” and the Join button. Before the meeting opens, `option` is null and nothing is shown. The
 * page refreshes when it opens, and when it is over.
 */
export function JoinNow({ event, option }: { event: EventView; option: JoinOption | null }): ReactNode {
  const startsAt = new Date(event.startsAt)
  if (!option) return <RefreshAtStartAndEnd event={event} />
  return (
    <div className="grid w-full gap-2">
      <RefreshAtStartAndEnd event={event} />
      <p className="heading text-lead">
        <StartsIn ms={Math.max(0, +startsAt - Date.now())} />
      </p>
      <JoinButton event={event} option={option} />
    </div>
  )
}

function JoinButton({ event: { id, slug }, option }: { event: EventView; option: JoinOption }): ReactNode {
  if (option.kind === 'board')
    return (
      <ButtonLink href={paths.board(slug)} wide>
        {t('Join the board')}
      </ButtonLink>
    )
  if (option.kind === 'email-link')
    return (
      <form method="post" action={option.email ? paths.api.rsvpLink(slug) : paths.api.rememberedRsvpLink(slug)}>
        {option.email ? <input type="hidden" name="email" value={option.email} /> : null}
        <SubmitButton wide>{t('Email me my link')}</SubmitButton>
      </form>
    )
  return (
    <>
      {option.kind === 'call' ? (
        <JoinCallLink
          url={option.url}
          slug={slug}
          className={buttonClass({ wide: true })}
          label={tIn('online meeting', 'Join')}
        />
      ) : (
        <JoinCallForm token={option.token} event={{ id, slug }} name={option.boardName} />
      )}
      <p className="text-fine text-muted">
        {tRich('The call opens in a new tab, and <link>the board</link> in this one.', {
          link: <a href={paths.board(slug)} className="text-link" />,
        })}
      </p>
    </>
  )
}
