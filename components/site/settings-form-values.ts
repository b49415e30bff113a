import { type Conflict, mergeConcurrentEdit } from '#components/organize/edit-conflict.ts'
import type { FormValues } from '#components/organize/form-state.ts'
import type { HourCycle } from '#lib/date-format'
import { languageOf, languages, perLanguage } from '#lib/language'
import { defaultAccent } from '#lib/site/rules-accent-color'
import { type Admission, type SiteTexts, type SiteView, siteTextKeys } from '#lib/site/view'
import { t } from '#lib/translation/t'
import { boardCheckboxes } from './board-settings-checkboxes.ts'
import { admissionLabels } from './board-settings-fields.tsx'
import { boardSettingsFormValuesOf } from './board-settings-form-values.ts'

/** The checkboxes of the form. Browsers send "on" for checked ones, and nothing for others. */
export const settingsCheckboxNames = perLanguage(() => ['noThumbLimit', ...boardCheckboxes().map(({ name }) => name)])

export const hourCycleLabels: Record<HourCycle, string> = { h12: '6:00 PM', h23: '18:00' }

const fieldLabels = perLanguage(
  (): Record<string, string> => ({
    name: 'name',
    headline: 'headline',
    hosts: t('“Hosted by”'),
    accent: 'accent color',
    tagline: 'tagline',
    frequency: 'answer to “How often you meet”',
    timeZone: 'time zone',
    hourCycle: 'time format',
    language: 'language',
    contactEmail: 'contact',
    topics: 'list of popular topics',
    about: 'text “About”',
    format: 'text “Format”',
    problems: 'text “Problems worth a coffee”',
    credits: 'text “Who runs this”',
    call: 'text “Join in”',
    conduct: 'code of conduct',
    privacy: 'privacy text',
    imprint: 'imprint',
    votesEach: 'number of votes',
    admission: 'choice of who can join',
    ladder: 'number of minutes',
    extensions: 'list of minutes',
    romanVoteSeconds: 'number of seconds',
    noThumbLimit: 'choice “No time limit on thumb votes”',
    ...Object.fromEntries(boardCheckboxes().map(({ name, label }) => [name, `choice “${label}”`])),
  }),
)

export function mergeSettingsEdit(typed: FormValues, saved: FormValues): Conflict {
  return mergeConcurrentEdit(fieldLabels(), typed, saved, (name, value) => {
    if (name === 'hourCycle') return hourCycleLabels[value as HourCycle]
    if (name === 'language') return languages[languageOf(value)].name
    if (name === 'admission') return `“${admissionLabels()[value as Admission]}”`
    return settingsCheckboxNames().some((box) => box === name) ? (value === 'on' ? 'yes' : 'no') : null
  })
}

export function settingsFormValuesOf(site: SiteView, texts: SiteTexts): FormValues {
  const { name, tagline, frequency, timeZone, hourCycle, contactEmail, topics, revision, board } = site
  return {
    revision: String(revision),
    name,
    headline: site.headline,
    hosts: site.hosts,
    accent: site.accent ?? defaultAccent,
    tagline,
    frequency,
    timeZone,
    hourCycle,
    language: site.language,
    contactEmail: contactEmail ?? '',
    topics: topics.join('\n'),
    ...Object.fromEntries(siteTextKeys.map((key) => [key, texts[key].markdown])),
    ...boardSettingsFormValuesOf(board),
  }
}
