import type { ReactNode } from 'react'
import type { BoardState } from '#components/events/board-link.tsx'
import { Checkbox } from '#components/ui/field.tsx'
import { StickyButtons } from '#components/ui/sticky-buttons.tsx'
import { SubmitButton } from '#components/ui/submit-button.tsx'
import { tRich } from '#components/ui/t-rich.ts'
import type { MovableVotes } from '#domains/board/queries-movable-votes'
import type { RsvpLinkView } from '#domains/events/pages/queries'
import { hasAnswersAndAllowedParty, losesTopic } from '#domains/events/rsvp/rules-plain-case'
import { freeSeatCount, isFull } from '#domains/events/seats-and-waitlist/view'
import { type EventPageView, modeNames } from '#domains/events/view'
import type { Draft } from '#lib/http/form-drafts'
import { t } from '#lib/translation/t'
import { InPersonOrOnlineField } from './in-person-or-online-field.tsx'
import { KnownEmailNotice, RsvpForSecondPersonForm } from './known-email-notice.tsx'
import { PlusOnesField, plusOnesLabel } from './plus-ones-field.tsx'
import { QuestionFields } from './question-fields.tsx'
import { NameAndTopicFields, RsvpActionForm, SignInToEdit } from './rsvp-link-fields.tsx'
import { ShowNameFields } from './show-name-fields.tsx'
import { TimeZoneField } from './time-zone-field.tsx'
import { ReadOnlyTopic } from './unposted-topic.tsx'

function confirmButtonHintOf(event: EventPageView, mode: string | null, plusOnes: number): string {
  if (event.approves) return t('Confirm to finish. We’ll email you once an organizer has approved your RSVP.')
  if (isFull(event))
    return t('This event is full. Confirm to join the waitlist, and we’ll email you if a seat opens up for you.')
  const pool = mode === 'online' || mode === 'in-person' ? event.pools?.[mode] : null
  const free = freeSeatCount(pool ?? event) ?? Number.POSITIVE_INFINITY
  if (free === 0)
    return mode === 'online'
      ? t('All online seats are taken. Confirm to join the waitlist, or change your details to a free seat.')
      : t('All in-person seats are taken. Confirm to join the waitlist, or change your details to a free seat.')
  if (free <= Math.min(plusOnes, event.plusOnes))
    return t(
      'Only {count, plural, one {# seat} other {# seats}} left. Confirm to join the waitlist together, or bring fewer people.',
      { count: free },
    )
  return t('Confirm to save your seat. We’ll email you a calendar invite.')
}

/** The submitted RSVP details as lines to display. Each line is a value, or a label and a value. */
function rsvpSummaryLines({
  event,
  mayActForGuest,
  name,
  email,
  mode,
  plusOnes,
  answers,
  topic,
  subscribe,
}: RsvpLinkView): string[][] {
  return [
    [mayActForGuest ? name : ''],
    [email],
    [event.pools && mode ? modeNames()[mode] : ''],
    [plusOnes > 0 ? plusOnesLabel(plusOnes) : ''],
    ...(answers ?? []).map(({ question, answer }) => [question, answer]),
    [t('Topic:'), topic],
    [subscribe ? t('Invitations to future events') : ''],
  ].filter((parts) => parts.every(Boolean))
}

/** Whether this email address already has an RSVP, and that RSVP has room for another plus-one. */
function canAddPlusOne({ known, event }: RsvpLinkView): boolean {
  return !event.rsvpsClosed && (known?.rsvp?.plusOnes ?? Number.POSITIVE_INFINITY) < event.plusOnes
}

type Props = {
  token: string
  link: RsvpLinkView
  draft: Draft | null
  board: BoardState
  movableVotes?: MovableVotes | null
  /** Whether the guest checked “Show my name” when they entered the code. */
  checkedNameWithCode?: boolean
  signedInAs: string | null
  /** On a site for members only, no one can RSVP for another address. */
  membersOnly: boolean
}

export function ConfirmRsvpPage(props: Props): ReactNode {
  const { token, link, membersOnly } = props
  const { known } = link
  if (!known?.rsvp && !known?.otherName) return <ConfirmForm {...props} />

  const notice = <KnownEmailNotice name={link.name} mayRename={link.mayActForGuest} {...known} />
  if (!known.rsvp || !known.otherName)
    return (
      <>
        <ConfirmForm {...props} notice={notice} />
        {membersOnly ? null : <RsvpForSecondPersonForm link={link} open={false} />}
      </>
    )

  return (
    <>
      {notice}
      {canAddPlusOne(link) ? (
        <RsvpActionForm token={token} action="confirm">
          <input type="hidden" name="asPlusOne" value="on" />
          <SubmitButton wide>{t('Add a guest to my RSVP')}</SubmitButton>
        </RsvpActionForm>
      ) : null}
      {membersOnly ? null : <RsvpForSecondPersonForm link={link} open />}
      <RsvpActionForm token={token} action="confirm">
        <SubmitButton variant="quiet" wide>
          {t('Open my RSVP')}
        </SubmitButton>
      </RsvpActionForm>
    </>
  )
}

/** The `notice` goes inside the form, since its sticky buttons can't rise above the form's top. */
type ConfirmFormProps = Props & { notice?: ReactNode }

/** A summary of the RSVP form, with the Confirm button. */
function ConfirmForm(props: ConfirmFormProps): ReactNode {
  const { token, link, draft, board, movableVotes, checkedNameWithCode, signedInAs, notice } = props
  // If the guest already has an RSVP, Confirm keeps its kind of seat, and its plus-ones have a field of their own.
  const isNew = !link.known?.rsvp
  const full = isNew && isFull(link.event)
  const isUnpostable = link.topic !== '' && (!link.mayActForGuest || losesTopic(board, link))
  // A topic that came under another name may be someone else's, so its field is in sight, and the button names it.
  const asksAboutTopic = link.topic !== '' && !isUnpostable && Boolean(link.known?.otherName)
  const shown = { ...link, ...(!isNew && { mode: null, plusOnes: 0 }), ...(isUnpostable && { topic: '' }) }
  return (
    <RsvpActionForm token={token} action="confirm">
      <TimeZoneField />
      {notice}
      {isNew ? <h2 className="text-title">{t('One step left')}</h2> : null}
      <p>
        {isNew
          ? confirmButtonHintOf(
              link.event,
              draft?.values.mode ?? link.mode,
              Number(draft?.values.plusOnes ?? link.plusOnes),
            )
          : t('Confirm to add these details to your RSVP.')}
        {link.first && !signedInAs ? ` ${t('This also signs you in, so you can vote.')}` : null}
      </p>
      {link.mayActForGuest ? null : <SignInToEdit link={link} />}
      {/* One running text, since the buttons leave a phone little room for it. */}
      <ul className="font-semibold wrap-anywhere [form:has(details[open])>&]:hidden">
        {rsvpSummaryLines(shown).map(([first, second]) => (
          <li key={`${first} ${second}`} className="inline not-last:after:font-normal not-last:after:content-['_·_']">
            <bdi>{first}</bdi> {second ? <bdi>{second}</bdi> : null}
          </li>
        ))}
      </ul>
      <StickyButtons>
        {isUnpostable ? <ReadOnlyTopic scope="unposted" title={link.topic} link={link} board={board} /> : null}
        <ChangeDetails link={link} draft={draft} board={board} open={asksAboutTopic} />
        <SavedPlusOnesField link={link} draft={draft} />
        {isNew && link.mayActForGuest && link.known?.otherName ? (
          <TypedNameField name={link.known.otherName} draft={draft} />
        ) : null}
        {movableVotes ? <MoveVotesField votes={movableVotes} draft={draft} /> : null}
        <ShowNameFields choice={link.nameChoice} draft={draft} startsChecked={checkedNameWithCode} />
        <SubmitButton wide>{confirmLabel({ waits: full && !link.event.approves, asksAboutTopic })}</SubmitButton>
      </StickyButtons>
    </RsvpActionForm>
  )
}

function confirmLabel({ waits, asksAboutTopic }: { waits: boolean; asksAboutTopic: boolean }): string {
  if (asksAboutTopic) return waits ? t('Join the waitlist and post my topic') : t('Confirm and post my topic')

  return waits ? t('Join the waitlist') : t('Confirm')
}

/** The RSVP form's fields, collapsed unless one needs attention. */
function ChangeDetails({
  link,
  draft,
  board,
  open,
}: Pick<Props, 'link' | 'draft' | 'board'> & { open: boolean }): ReactNode {
  const isNew = !link.known?.rsvp

  return (
    <details
      className="fold not-has-[input,select]:hidden"
      open={open || draft !== null || !hasAnswersAndAllowedParty(link.event, link)}
    >
      <summary>{t('Change details')}</summary>
      <div className="my-3 grid gap-5">
        {isNew && link.event.pools ? (
          <InPersonOrOnlineField
            pools={link.event.pools}
            scope="field"
            chosen={draft?.values.mode ?? link.mode}
            errors={draft?.failure?.fields?.mode}
          />
        ) : null}
        <PlusOnesField
          most={isNew ? link.event.plusOnes : 0}
          seats={link.event}
          chosen={draft?.values.plusOnes ?? link.plusOnes}
          errors={draft?.failure?.fields?.plusOnes}
        />
        <QuestionFields questions={link.event.questions} answers={link.answers ?? []} draft={draft} />
        {link.mayActForGuest ? (
          <NameAndTopicFields link={link} draft={draft} board={board} topicLabel={t('What should we talk about?')} />
        ) : null}
        {link.subscribe ? (
          <>
            {/* Browsers send nothing for an unchecked checkbox, so this field sends "off" instead. */}
            <input type="hidden" name="subscribe" value="off" />
            <Checkbox
              name="subscribe"
              label={t('Invite me to future events too')}
              hint={t('Invitations, and sometimes news. Unsubscribe anytime.')}
              defaultChecked={draft?.values.subscribe !== 'off'}
            />
          </>
        ) : null}
      </div>
    </details>
  )
}

/** For a second RSVP. The form starts at “Just me”, so a smaller number there is no wish to give up seats. */
function SavedPlusOnesField({ link, draft }: Pick<Props, 'link' | 'draft'>): ReactNode {
  if (!link.known?.rsvp) return null

  const saved = link.known.rsvp.plusOnes
  const most = canAddPlusOne(link) ? link.event.plusOnes : saved
  const chosen = Math.min(most, Number(draft?.values.plusOnes ?? Math.max(saved, link.plusOnes)))

  return (
    <>
      <input type="hidden" name="replacePlusOnes" value="on" />
      <PlusOnesField most={most} chosen={chosen} errors={draft?.failure?.fields?.plusOnes} />
    </>
  )
}

function TypedNameField({ name, draft }: { name: string; draft: Draft | null }): ReactNode {
  return (
    <Checkbox
      name="useTypedName"
      label={<span className="wrap-anywhere">{tRich('Change my name to {name}', { name: <bdi>{name}</bdi> })}</span>}
      hint={t('This changes it for all your events.')}
      defaultChecked={draft?.values.useTypedName === 'on'}
    />
  )
}

function MoveVotesField({ votes, draft }: { votes: MovableVotes; draft: Draft | null }): ReactNode {
  return (
    <Checkbox
      name="moveVotes"
      label={t('Bring along {count, plural, one {my vote} other {my # votes}} from the board', { count: votes.count })}
      {...(votes.areNamed && { hint: t('This board shows your name with your votes.') })}
      defaultChecked={!draft || draft.values.moveVotes === 'on'}
    />
  )
}
