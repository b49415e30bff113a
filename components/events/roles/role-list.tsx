import type { ReactNode } from 'react'
import { Avatars } from '#components/ui/avatar.tsx'
import { ButtonLink } from '#components/ui/button.tsx'
import type { FormAction } from '#components/ui/form/form-state.ts'
import { SingleButtonForm } from '#components/ui/form/single-button-form.tsx'
import { SubmitButton } from '#components/ui/submit-button.tsx'
import { type RoleView, roleNames, roleWords } from '#domains/events/roles/view'
import { perLanguage } from '#lib/language'
import { paths } from '#lib/paths'
import { t, tIn } from '#lib/translation/t'

type RoleActions = { claim: FormAction; giveBack: FormAction; showName: FormAction }

type EventWithRoles = { id: string; slug: string; hasNotes: boolean }

type RoleListProps = {
  event: EventWithRoles
  roles: readonly RoleView[]
  /** The server actions of the role buttons. Null for visitors, who have to sign in first. */
  actions: RoleActions | null
  /** Whether the event is past or canceled, so that members can no longer give up their roles. */
  over: boolean
  showsAvatars: boolean
}

/** The public list of an event's roles: who has them, and which are still open. */
export function RoleList({ event, roles, actions: acts, over, showsAvatars }: RoleListProps): ReactNode {
  const needsPeople = roles.some(({ open }) => open > 0)
  return (
    <>
      <ul className="border-line border-t">
        {roles.map((view) => (
          <li key={view.role} className="grid gap-3 border-line border-b py-4">
            <div className="flex flex-wrap items-center justify-between gap-x-6 gap-y-3">
              <div className="min-w-0 flex-[1_1_12rem]">
                <p className="font-semibold">{roleNames()[view.role].one}</p>
                <p className="text-muted wrap-anywhere">{roleDescription(view)}</p>
              </div>
              {showsAvatars ? <Avatars names={view.names} most={3} /> : null}
              {acts && view.open > 0 && !view.mine ? (
                <SingleButtonForm action={acts.claim} fields={hiddenFieldsOf(event, view)} className={formClass}>
                  <SubmitButton variant="secondary" size="small">
                    {roleWords()[view.role].button}
                  </SubmitButton>
                </SingleButtonForm>
              ) : null}
            </div>
            {acts && view.mine ? (
              <OwnRoleControls event={event} view={view} mine={view.mine} actions={acts} over={over} />
            ) : null}
          </li>
        ))}
      </ul>
      {needsPeople && !acts ? (
        <p className="mt-5">
          <ButtonLink href={paths.signIn(paths.event(event.slug))} variant="secondary">
            {t('Sign in to help out')}
          </ButtonLink>
        </p>
      ) : null}
    </>
  )
}

const roleNamesInParentheses = perLanguage(() => ({
  moderator: tIn('role', 'moderator'),
  'note-taker': tIn('role', 'note-taker'),
  host: tIn('role', 'host'),
  speaker: tIn('role', 'speaker'),
}))

const formClass = 'grid justify-items-start gap-3'

const hiddenFieldsOf = (event: { id: string; slug: string }, { role }: RoleView) => ({
  eventId: event.id,
  slug: event.slug,
  role,
})

/** The names of the role's holders. If there are none to show, a description of the role. */
function roleDescription({ role, names, open, mine }: RoleView): ReactNode {
  const more = open > 0 ? t('{count, plural, one {# more} other {# more}} needed.', { count: open }) : ''
  if (names.length > 0)
    return (
      <>
        <bdi>{names.join(', ')}</bdi>
        {more ? `. ${more}` : null}
      </>
    )
  return open > 0 || mine
    ? `${roleWords()[role].about}${open > 1 ? ` ${t('We need {count}.', { count: open })}` : ''}`
    : null
}

type OwnRoleControlsProps = {
  event: EventWithRoles
  view: RoleView
  mine: NonNullable<RoleView['mine']>
  actions: RoleActions
  over: boolean
}

function OwnRoleControls({ event, view, mine, actions: acts, over }: OwnRoleControlsProps): ReactNode {
  const fields = hiddenFieldsOf(event, view)
  // A member who claims the host role is a host at once, but can check guests in only after an organizer accepts.
  const isHost = view.role === 'host'
  const unaccepted = mine.waits && !isHost
  if (unaccepted && over) return null

  return (
    <div className="grid gap-3">
      {unaccepted ? (
        <p>{t('You offered to moderate. We’ll email you once an organizer accepts.')}</p>
      ) : (
        <p>
          {over ? t('That was you.') : t('That’s you. Thank you!')}{' '}
          <span className="text-muted">
            {mine.agreed ? t('This page shows your name.') : t('Only organizers and moderators see your name.')}
          </span>
        </p>
      )}
      {isHost && mine.waits && !over ? <p>{t('Once an organizer accepts, you can also check guests in.')}</p> : null}
      <div className="flex flex-wrap gap-3">
        {isHost && !mine.waits ? (
          <ButtonLink href={paths.organizeDoor(event.id)} size="small">
            {t('Check guests in')}
          </ButtonLink>
        ) : null}
        {view.role === 'note-taker' && !event.hasNotes ? (
          <ButtonLink href={paths.organizeNotesEditor(event.id)} size="small">
            {t('Edit notes')}
          </ButtonLink>
        ) : null}
        {unaccepted ? null : (
          <SingleButtonForm
            action={acts.showName}
            fields={{ ...fields, named: mine.agreed ? 'off' : 'on' }}
            className={formClass}
          >
            <SubmitButton variant="secondary" size="small">
              {mine.agreed ? t('Hide my name') : t('Show my name')}
            </SubmitButton>
          </SingleButtonForm>
        )}
        {over ? null : (
          <SingleButtonForm action={acts.giveBack} fields={fields} className={formClass}>
            <SubmitButton variant="secondary" size="small">
              {unaccepted ? t('Take it back') : t('Give it back')}{' '}
              <span className="sr-only">({roleNamesInParentheses()[view.role]})</span>
            </SubmitButton>
          </SingleButtonForm>
        )}
      </div>
    </div>
  )
}
