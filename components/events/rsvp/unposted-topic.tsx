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

type Props = {
  token: string
  link: RsvpLinkView
  draft: Draft | null
  board: BoardState
  variant: 'primary' | 'secondary'
}

/** The topics that came with the RSVP and aren't on the board, each in a field. */
export function UnpostedTopics({ board, ...props }: Props): ReactNode {
  const { link } = props
  return link.unpostedTopics.map((title, at) => {
    const scope = `unposted-${at}`
    if (title === null || !link.mayActForGuest || board?.stage === 'closed')
      return <ReadOnlyTopic key={scope} scope={scope} title={title} link={link} board={board} />

    return <PostOrDiscardForms key={scope} scope={scope} title={title} {...props} />
  })
}

type FormsProps = Omit<Props, 'board'> & { title: string; scope: string }

function PostOrDiscardForms({ title, scope, token, link, draft, variant }: FormsProps): ReactNode {
  const refused = draft?.values.replaces === title ? draft : null
  const replaces = <input type="hidden" name="replaces" value={title} />
  return (
    <div className="grid gap-2">
      <RsvpActionForm token={token} action="change">
        {replaces}
        <TextInput
          scope={scope}
          name="topic"
          label={t('Your topic isn’t posted yet')}
          hint={<TopicHint link={link} />}
          required
          defaultValue={refused?.values.topic ?? title}
          errors={refused?.failure?.fields?.topic}
        />
        <SubmitButton variant={variant} wide>
          {t('Post my topic')}
        </SubmitButton>
      </RsvpActionForm>
      <RsvpActionForm token={token} action="change">
        {replaces}
        <SubmitButton variant="quiet" wide>
          {t('Discard this topic')}
        </SubmitButton>
      </RsvpActionForm>
    </div>
  )
}

type ReadOnlyProps = Pick<Props, 'link' | 'board'> & { title: string | null; scope: string }

/** A topic for which the board is closed, or this visitor must sign in. Its field is never sent. */
export function ReadOnlyTopic({ title, scope, link, board }: ReadOnlyProps): ReactNode {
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
