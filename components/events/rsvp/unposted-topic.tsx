import type { ReactNode } from 'react'
import type { BoardState } from '#components/events/board-link.tsx'
import { ButtonLink } from '#components/ui/button.tsx'
import { TextInput } from '#components/ui/field.tsx'
import { SubmitButton } from '#components/ui/submit-button.tsx'
import type { RsvpLinkView } from '#domains/events/pages/queries'
import type { Draft } from '#lib/http/form-drafts'
import { paths } from '#lib/paths'
import { t } from '#lib/translation/t'
import { RsvpActionForm, TopicHint } from './rsvp-link-fields.tsx'

type Props = { token: string; link: RsvpLinkView; draft: Draft | null; board: BoardState }

/** The topics that came with the RSVP and aren't on the board, each in a field. */
export function UnpostedTopics({ token, link, draft, board }: Props): ReactNode {
  return link.unpostedTopics.map((title, at) => {
    const scope = `unposted-${at}`
    if (title === null || !link.mayActForGuest || board?.stage === 'closed')
      return <UnpostableTopic key={scope} scope={scope} title={title} link={link} board={board} />

    const refused = draft?.values.replaces === title ? draft : null
    return (
      <RsvpActionForm key={scope} token={token} action="change">
        <input type="hidden" name="replaces" value={title} />
        <TextInput
          scope={scope}
          name="topic"
          label={t('Your topic isn’t posted yet')}
          hint={
            <>
              <TopicHint link={link} /> {t('To drop it, empty the field first.')}
            </>
          }
          defaultValue={refused?.values.topic ?? title}
          errors={refused?.failure?.fields?.topic}
        />
        <SubmitButton wide>{t('Post my topic')}</SubmitButton>
      </RsvpActionForm>
    )
  })
}

type UnpostableProps = Pick<Props, 'link' | 'board'> & { title: string | null; scope: string }

/** A topic for which the board is closed, or this visitor must sign in. Its field is never sent. */
export function UnpostableTopic({ title, scope, link, board }: UnpostableProps): ReactNode {
  return (
    <div className="grid gap-3 [.sticky-buttons>&]:pt-2">
      {title === null ? (
        <p>{t('What you proposed is saved, but isn’t on the board yet.')}</p>
      ) : (
        <TextInput scope={scope} name="unpostedTopic" label={t('Your topic isn’t posted yet')} value={title} readOnly />
      )}
      {board?.stage === 'closed' ? (
        <p>{t('The board is closed, so we can’t add your topic.')}</p>
      ) : (
        <ButtonLink href={paths.signInToRsvp(link.id)} variant="secondary" plain wide>
          {t('Sign in to post it')}
        </ButtonLink>
      )}
    </div>
  )
}
