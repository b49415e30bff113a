import type { ReactNode } from 'react'
import type { BoardState } from '#components/events/board-link.tsx'
import { TopicReaders } from '#components/events/topic-readers.tsx'
import { TextInput } from '#components/ui/field.tsx'
import { LabeledDetailsList } from '#components/ui/labeled-details-list.tsx'
import { TextLink } from '#components/ui/text-link.tsx'
import type { RsvpLinkView } from '#domains/events/pages/queries'
import type { Draft } from '#lib/http/form-drafts'
import { paths } from '#lib/paths'
import { t } from '#lib/translation/t'

type RsvpActionFormProps = { token: string; action: string; children: ReactNode }

export function RsvpActionForm({ token, action, children }: RsvpActionFormProps): ReactNode {
  return (
    <form
      method="post"
      action={paths.api.rsvp(token)}
      data-keeps-all-input={action === 'confirm' || undefined}
      className="flex flex-col gap-5"
    >
      <input type="hidden" name="action" value={action} />
      {children}
    </form>
  )
}

type NameAndTopicFieldsProps = { link: RsvpLinkView; draft: Draft | null; board: BoardState; topicLabel: string }

/** The guest's name and topic, for a link that may change them. A closed board takes no topic, but a refused one stays in sight. */
export function NameAndTopicFields({ link, draft, board, topicLabel }: NameAndTopicFieldsProps): ReactNode {
  const fields = draft?.failure?.fields
  return (
    <>
      {link.known ? null : (
        <TextInput
          name="name"
          label={t('Your name')}
          autoComplete="name"
          required
          defaultValue={draft?.values.name ?? link.name}
          errors={fields?.name}
        />
      )}
      {board?.stage !== 'closed' || draft?.values.topic ? (
        <TextInput
          name="topic"
          label={topicLabel}
          hint={<TopicHint link={link} />}
          optional
          defaultValue={draft?.values.topic ?? link.topic}
          errors={fields?.topic}
        />
      ) : null}
    </>
  )
}

/** Says who reads a topic, and when. */
export function TopicHint({ link }: { link: RsvpLinkView }): ReactNode {
  const isHeld = link.state === 'to-approve' || (link.state === 'unconfirmed' && link.event.approves)
  return (
    <>
      <TopicReaders />{' '}
      {isHeld
        ? t('We’ll add it to the board once you’re approved, with your name unless the board hides names.')
        : t('The board may show your name.')}
    </>
  )
}

/** Shows the name read-only. People with an account must sign in to change it, since emails get forwarded. */
export function SignInToEdit({ link }: { link: RsvpLinkView }): ReactNode {
  const value = (
    <>
      <bdi>{link.name}</bdi> <TextLink href={paths.signInToRsvp(link.id)}>{t('Sign in to edit')}</TextLink>
    </>
  )
  return <LabeledDetailsList items={[{ label: t('Name'), value }]} />
}
