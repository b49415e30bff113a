'use server'

import { refresh } from 'next/cache'
import { redirect } from 'next/navigation'
import { runForm } from '#app/_shared/run-form'
import { mergeSettingsEdit, settingsFormValuesOf } from '#components/site/settings-form-values.ts'
import { type FormState, formValues } from '#components/ui/form/form-state.ts'
import { type LogoChange, saveSiteSettings } from '#domains/site/commands'
import { readUploadedPicture } from '#domains/site/pictures/queries'
import { getMemberDomains, getSite, getSiteTexts } from '#domains/site/queries'
import { prepareLogo } from '#domains/site/queries-logo'
import { siteSettings } from '#domains/site/schema'
import { runActionWithFile } from '#lib/http/run-server-action'
import { paths } from '#lib/paths'
import { ok, type Result } from '#lib/result'

function redirectAfterSaving(): never {
  // Refresh the layouts too, since they show the site's name, logo and color.
  refresh()
  // The timestamp gives each success its own URL, so that the page resets the form.
  redirect(`${paths.organizeSettings()}?done=saved&at=${Date.now()}`)
}

/** What the form does to the logo, if anything. A new picture wins over “Remove logo”. */
async function readLogoChange(form: FormData): Promise<Result<LogoChange | undefined>> {
  const { logoRemoved, logoSeen } = formValues(form)
  const seen = Number(logoSeen)

  const bytes = await readUploadedPicture(form, 'logo')
  if (bytes.length === 0) return ok(logoRemoved === 'on' ? { bytes: null, seen } : undefined)

  const logo = await runActionWithFile((actor) => prepareLogo(actor, bytes))
  return logo.ok ? ok({ bytes: logo.value, seen }) : logo
}

export async function saveSettings(_before: FormState, form: FormData): Promise<FormState> {
  return runForm(form, siteSettings, {
    command: async (actor, settings) => {
      const logo = await readLogoChange(form)
      return logo.ok ? saveSiteSettings(actor, settings, logo.value) : logo
    },
    done: redirectAfterSaving,
    stale: async (actor, _input, values) => {
      const { admitted } = await getMemberDomains(actor)
      const theirs = settingsFormValuesOf(await getSite(), await getSiteTexts(), admitted)
      return mergeSettingsEdit(values, theirs)
    },
  })
}
