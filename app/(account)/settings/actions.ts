'use server'

import { refresh } from 'next/cache'
import { redirect } from 'next/navigation'
import { z } from 'zod'
import { forgetCurrentBrowser } from '#app/_shared/forget-current-browser'
import { runForm, stayOnPage } from '#app/_shared/run-form'
import type { ResendState } from '#components/people/address/resend-email-change-form.tsx'
import type { ProfileState } from '#components/people/profile-form.tsx'
import { type FormState, type FormValues, formValues } from '#components/ui/form/form-state.ts'
import { stopSeriesBody } from '#domains/events/regulars/schema'
import { setOwnRegularStatus } from '#domains/events/rsvp/commands-own-regular'
import { setOwnAlwaysNamed } from '#domains/events/rsvp/name-choice'
import { setOwnSeriesStopped } from '#domains/events/rsvp/stop-series'
import { regularSwitch } from '#domains/events/series/schema'
import { cancelAddressChange, requestAddressChange } from '#domains/people/account/email-change'
import { resetCalendarUrl } from '#domains/people/account/personal-calendar-url'
import { setOwnWantsReminders } from '#domains/people/account/reminder-choice'
import {
  endOtherSessions,
  endSession,
  saveProfile,
  setOwnSearchVisibility,
  signOutEverywhere,
} from '#domains/people/commands'
import { addressBody, onOrOffBody, profileBody, sessionBody } from '#domains/people/person/schema'
import { setOwnSubscription } from '#domains/people/subscriptions/commands'
import { subscriptionSwitch } from '#domains/people/subscriptions/schema'
import { currentActor } from '#lib/http/current-request'
import { parse } from '#lib/http/handler/parse-with-schema'
import { limitEmailRequests } from '#lib/http/rate-limits'
import { requireRequestContext } from '#lib/http/request-context'
import { runAction } from '#lib/http/run-server-action'
import { paths } from '#lib/paths'
import type { Result } from '#lib/result'

function redirectToSettingsSection(part: string): never {
  // The redirect below changes only the URL's hash, which reloads nothing. Refresh, or the page would show old data.
  refresh()
  redirect(`${paths.settings()}#${part}`)
}

/** Saves name and time zone. After an error, returns the form's values. */
export async function saveProfileForm(_before: ProfileState, form: FormData): Promise<ProfileState> {
  const { name = '', timeZone = '' } = formValues(form)
  const values = { name, timeZone }
  const profile = parse(profileBody, values)
  const done = profile.ok ? await runAction((actor) => saveProfile(actor, profile.value)) : profile
  return done.ok
    ? { saved: true, at: Date.now(), values, failure: null }
    : { saved: false, values, failure: done.failure }
}

/** Requests a change of email address. Both addresses get an email. */
export async function askForAddress(_before: FormState, form: FormData): Promise<FormState> {
  const values = formValues(form)
  const done = await requestAddressOfForm(values)
  return done.ok ? redirectToSettingsSection('address') : { failure: done.failure, values }
}

/** Sends the emails about a pending change again. The page looks the same afterwards, so its form confirms it. */
export async function askForAddressAgain(_before: ResendState, form: FormData): Promise<ResendState> {
  const values = formValues(form)
  const done = await requestAddressOfForm(values)
  if (!done.ok) return { failure: done.failure, values }

  // The earlier request may have expired, or been confirmed in another browser.
  refresh()
  return { failure: null, values, sentAt: Date.now() }
}

async function requestAddressOfForm(values: FormValues): Promise<Result<null>> {
  const input = parse(addressBody, values)
  if (!input.ok) return input

  const limited = await limitEmailRequests(requireRequestContext().address)
  return limited.ok ? runAction((actor) => requestAddressChange(actor, input.value)) : limited
}

export async function callOffAddress(): Promise<void> {
  await cancelAddressChange(await currentActor())
  return redirectToSettingsSection('address')
}

/** Turns emails about future events on or off. */
export async function switchInvitations(_before: FormState, form: FormData): Promise<FormState> {
  return runForm(form, subscriptionSwitch, {
    command: (actor, { to }) => setOwnSubscription(actor, to),
    done: stayOnPage,
  })
}

/** Turns the member's reminders and thank-yous on or off. */
export async function switchReminders(_before: FormState, form: FormData): Promise<FormState> {
  return runForm(form, onOrOffBody, {
    command: (actor, { to }) => setOwnWantsReminders(actor, to === 'on'),
    done: stayOnPage,
  })
}

/** Makes the member a regular of a series (counted in for all its events), or ends that status. */
export async function switchRegular(_before: FormState, form: FormData): Promise<FormState> {
  return runForm(form, regularSwitch, {
    command: (actor, { seriesId, to }) => setOwnRegularStatus(actor, seriesId, to),
    done: stayOnPage,
  })
}

/** Stops the emails of one series, or undoes that. */
export async function switchStoppedSeries(_before: FormState, form: FormData): Promise<FormState> {
  return runForm(form, stopSeriesBody, {
    command: setOwnSeriesStopped,
    done: stayOnPage,
  })
}

/** Turns on or off whether other members can find this person in the search. */
export async function switchFindable(_before: FormState, form: FormData): Promise<FormState> {
  return runForm(form, onOrOffBody, {
    command: (actor, { to }) => setOwnSearchVisibility(actor, to === 'on'),
    done: stayOnPage,
  })
}

/** Turns on or off whether the pages of the member's upcoming events name them. */
export async function switchAlwaysNamed(_before: FormState, form: FormData): Promise<FormState> {
  return runForm(form, onOrOffBody, {
    command: (actor, { to }) => setOwnAlwaysNamed(actor, to === 'on'),
    done: stayOnPage,
  })
}

/** Replaces the secret URL of the member's personal calendar feed. */
export async function replaceCalendar(_before: FormState, form: FormData): Promise<FormState> {
  return runForm(form, z.object({}), { command: resetCalendarUrl, done: () => redirectToSettingsSection('calendar') })
}

export async function endOneSession(form: FormData): Promise<void> {
  const given = parse(sessionBody, formValues(form))
  if (given.ok) await endSession(await currentActor(), given.value.sessionId)
  return redirectToSettingsSection('devices')
}

/** Signs out all other devices. */
export async function endTheOthers(): Promise<void> {
  await endOtherSessions(await currentActor())
  return redirectToSettingsSection('devices')
}

/** Signs out all devices. */
export async function leaveEverywhere(): Promise<void> {
  await signOutEverywhere(await currentActor())
  await forgetCurrentBrowser()
  redirect(paths.home())
}
