'use server'

import { redirect } from 'next/navigation'
import { runForm } from '#app/_shared/run-form'
import type { FormState } from '#components/ui/form/form-state.ts'
import { setNameHiddenOnAllBoards } from '#domains/board/commands-hide-name'
import { endRegularBody } from '#domains/events/regulars/schema'
import { endRegularAsOrganizer } from '#domains/events/rsvp/commands-end-regular'
import { blockPerson, unblockPerson } from '#domains/organize/commands-block-person'
import { setRole } from '#domains/people/commands'
import { correctPersonName } from '#domains/people/manage/commands-correct-name'
import { setPersonTags } from '#domains/people/manage/commands-person-tags'
import { handoverBody, nameCorrectionBody, removalBody, tagsBody } from '#domains/people/manage/schema'
import { nameBody, roleBody } from '#domains/people/person/schema'
import { getPersonDetails } from '#domains/people/queries'
import { removeSubscriber } from '#domains/people/subscriptions/commands'
import { subscriberIdBody } from '#domains/people/subscriptions/schema'
import { getSite } from '#domains/site/queries'
import { isSiteClosed } from '#lib/auth/site-access'
import { currentActor } from '#lib/http/current-request'
import { redirectWithConfirmation } from '#lib/http/redirect-with-confirmation'
import { paths } from '#lib/paths'
import type { Result } from '#lib/result'
import { t } from '#lib/translation/t'

/** Makes a person an organizer or a member. */
export async function changeRole(_before: FormState, form: FormData): Promise<FormState> {
  return runForm(form, roleBody, {
    command: setRole,
    done: ({ personId, role }) => redirectAfterRoleChange(personId, role),
  })
}

/** Makes an organizer a member, and passes their duties to another organizer. */
export async function stepDown(_before: FormState, form: FormData): Promise<FormState> {
  return runForm(form, handoverBody, {
    command: (actor, { personId, ...handover }) => setRole(actor, { personId, role: 'member', handover }),
    done: ({ personId }, _value, { then }) => redirectAfterRoleChange(personId, 'member', then === 'delete'),
    stale: async () => {
      const { hosts, contactEmail, revision } = await getSite()
      return {
        fields: {
          hosts: [hosts ? t('The saved host is: {hosts}.', { hosts }) : t('The saved host is: none.')],
          contactEmail: [
            contactEmail
              ? t('The saved contact is: {email}.', { email: contactEmail })
              : t('The saved contact is: none.'),
          ],
        },
        values: { revision: String(revision) },
      }
    },
  })
}

/** Redirects after a role change. An organizer who demoted themselves must leave the organizer pages. */
async function redirectAfterRoleChange(
  personId: string,
  role: 'member' | 'organizer',
  deletesNext = false,
): Promise<never> {
  const actor = await currentActor()
  const steppedDown = role === 'member' && actor.kind === 'member' && actor.id === personId
  if (steppedDown) redirect(deletesNext ? paths.forgetMe() : paths.home())

  redirect(deletesNext ? paths.organizeErase(personId) : `${paths.organizePerson(personId)}?done=${role}`)
}

/** Hides a person's name from others, or shows it again. */
export async function changeName(_before: FormState, form: FormData): Promise<FormState> {
  return runForm(form, nameBody, {
    command: (actor, { personId, name }) => setNameHiddenOnAllBoards(actor, { personId, hidden: name === 'hidden' }),
    done: ({ personId, name }) => redirectWithConfirmation(paths.organizePerson(personId), `name-${name}`),
  })
}

export async function correctName(_before: FormState, form: FormData): Promise<FormState> {
  return runForm(form, nameCorrectionBody, {
    command: correctPersonName,
    done: ({ id }) => redirectWithConfirmation(paths.organizePerson(id), 'saved'),
  })
}

export async function changeTags(_before: FormState, form: FormData): Promise<FormState> {
  return runForm(form, tagsBody, {
    command: setPersonTags,
    // The timestamp gives each success its own URL, so that the page resets the form.
    done: ({ personId }) => redirect(`${paths.organizePerson(personId)}?done=saved&at=${Date.now()}`),
    stale: async (actor, { personId }) => {
      const theirs = await getPersonDetails(actor, personId)
      if (!theirs.ok) return null
      const { tags } = theirs.value
      const saved =
        tags.length > 0 ? t('The saved tags are: {tags}.', { tags: tags.join(', ') }) : t('They removed all tags.')
      return { fields: { tags: [saved] }, values: { seen: tags.join() } }
    },
  })
}

/** Blocks or unblocks a person. */
export async function remove(_before: FormState, form: FormData): Promise<FormState> {
  return runForm(form, removalBody, {
    command: (actor, { personId, to }): Promise<Result<string | null>> =>
      (to === 'removed' ? blockPerson : unblockPerson)(actor, personId),
    done: ({ personId, to }, blockedId) => redirectWithConfirmation(paths.organizePerson(blockedId ?? personId), to),
  })
}

export async function removeSubscription(_before: FormState, form: FormData): Promise<FormState> {
  return runForm(form, subscriberIdBody, {
    command: (actor, { id }) => removeSubscriber(actor, id),
    done: async () =>
      redirectWithConfirmation(
        paths.organizeSubscribers(),
        (await isSiteClosed()) ? 'subscription-ended' : 'subscriber-removed',
      ),
  })
}

/** Stops saving a person a seat at every event of a series. */
export async function endRegular(_before: FormState, form: FormData): Promise<FormState> {
  return runForm(form, endRegularBody, {
    command: endRegularAsOrganizer,
    done: ({ personId }) => redirectWithConfirmation(paths.organizePerson(personId), 'regular-ended'),
  })
}
