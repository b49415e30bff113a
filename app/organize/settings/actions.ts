'use server'

import { refresh } from 'next/cache'
import { redirect } from 'next/navigation'
import { type FormState, formValues } from '#components/desk/form-state.ts'
import { settingsDifferences, settingsValues } from '#components/site/settings-values.ts'
import { currentActor } from '#lib/auth/current'
import { switchReminder } from '#lib/events/reminders/commands'
import { reminderSwitch } from '#lib/events/reminders/schema'
import { parse } from '#lib/http/handler/parse'
import { runAction, runActionWithFile } from '#lib/http/run-action'
import { paths } from '#lib/paths'
import { removeLogo, saveLogo, saveSiteSettings } from '#lib/site/commands'
import { readUpload } from '#lib/site/pictures/queries'
import { getSite, getSiteTexts } from '#lib/site/queries'
import { prepareLogo } from '#lib/site/queries-logo'
import { siteSettings } from '#lib/site/schema'

function done(what: string): never {
  // The layouts show name, logo and color.
  refresh()
  // The timestamp gives each success its own URL, so that the page resets the form.
  redirect(`${paths.organizeSettings()}?done=${what}&at=${Date.now()}`)
}

/** Saves the site's settings. */
export async function saveSettings(_before: FormState, form: FormData): Promise<FormState> {
  const values = formValues(form)
  const settings = parse(siteSettings, values)
  if (!settings.ok) return { failure: settings.failure, values }
  const saved = await runAction((actor) => saveSiteSettings(actor, settings.value))
  if (saved.ok) return done('saved')
  if (saved.failure.code !== 'edited-meanwhile') return { failure: saved.failure, values }
  // The next save may replace the other organizer's changes, since this one has been warned.
  const actor = await currentActor()
  const theirs = settingsValues(await getSite(actor), await getSiteTexts(actor))
  return {
    failure: { ...saved.failure, fields: settingsDifferences(values, theirs) },
    values: { ...values, revision: theirs.revision ?? '' },
  }
}

function seenLogo(form: FormData): number | undefined {
  const { seen } = formValues(form)
  return seen === undefined ? undefined : Number(seen)
}

/** Replaces the logo. */
export async function changeLogo(_before: FormState, form: FormData): Promise<FormState> {
  const bytes = await readUpload(form, 'logo')
  const saved = await runActionWithFile(async (actor) => {
    const logo = await prepareLogo(actor, bytes)
    return logo.ok ? saveLogo(actor, logo.value, seenLogo(form)) : logo
  })
  return saved.ok ? done('logo') : { failure: saved.failure, values: {} }
}

/** Deletes the logo. */
export async function takeLogoAway(_before: FormState, form: FormData): Promise<FormState> {
  const removed = await runAction((actor) => removeLogo(actor, seenLogo(form)))
  return removed.ok ? done('no-logo') : { failure: removed.failure, values: {} }
}

/** Switches a reminder on or off for all events. */
export async function remind(_before: FormState, form: FormData): Promise<FormState> {
  const values = formValues(form)
  const wish = parse(reminderSwitch.omit({ id: true }), values)
  if (!wish.ok) return { failure: wish.failure, values }
  const switched = await runAction((actor) => switchReminder(actor, wish.value))
  return switched.ok ? done('reminder') : { failure: switched.failure, values }
}
