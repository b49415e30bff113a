import { type Conflict, mergeConcurrentEdit } from '#components/ui/form/edit-conflict.ts'
import type { FormValues } from '#components/ui/form/form-state.ts'
import { defaultAccent } from '#domains/site/rules-accent-color'
import { type Admission, type SiteAccess, type SiteTexts, type SiteView, siteTextKeys } from '#domains/site/view'
import { languageOf, languages, perLanguage } from '#lib/language'
import type { HourCycle } from '#lib/time/local-format'
import { formatLocalTime } from '#lib/time/local-format'
import { t } from '#lib/translation/t'
import { accessLabels } from './access-fields.tsx'
import { boardCheckboxes } from './board-settings-checkboxes.ts'
import { admissionLabels } from './board-settings-fields.tsx'
import { boardSettingsFormValuesOf } from './board-settings-form-values.ts'

/** The prefix of the ids of the form's fields. */
export const settingsFormScope = 'site'

/** The checkboxes of the form. Browsers send "on" for checked ones, and nothing for others. */
export const settingsCheckboxNames = perLanguage(() => ['noThumbLimit', ...boardCheckboxes().map(({ name }) => name)])

export const hourCycleLabel = (hourCycle: HourCycle): string =>
  formatLocalTime(new Date('2026-01-01T18:00Z'), hourCycle)

const fieldLabels = perLanguage(
  (): Record<string, string> => ({
    name: t('name'),
    headline: t('headline'),
    hosts: t('“Hosted by”'),
    accent: t('accent color'),
    tagline: t('tagline'),
    frequency: t('answer to “How often you meet”'),
    timeZone: t('time zone'),
    hourCycle: t('time format'),
    language: t('language'),
    contactEmail: t('contact'),
    access: t('choice of who can see the site'),
    memberDomains: t('list of email domains'),
    topics: t('list of popular topics'),
    about: t('text “About”'),
    format: t('text “Format”'),
    problems: t('text “Problems worth a coffee”'),
    credits: t('text “Who runs this”'),
    call: t('text “Join in”'),
    conduct: t('code of conduct'),
    privacy: t('privacy text'),
    imprint: t('imprint'),
    votesEach: t('number of votes'),
    admission: t('choice of who can join'),
    ladder: t('number of minutes'),
    extensions: t('list of minutes'),
    romanVoteSeconds: t('number of seconds'),
    noThumbLimit: t('choice “No time limit on thumb votes”'),
    ...Object.fromEntries(boardCheckboxes().map(({ name, label }) => [name, t('choice “{label}”', { label })])),
  }),
)

export function mergeSettingsEdit(typed: FormValues, saved: FormValues): Conflict {
  return mergeConcurrentEdit(fieldLabels(), typed, saved, (name, value) => {
    if (name === 'hourCycle') return hourCycleLabel(value as HourCycle)
    if (name === 'language') return languages[languageOf(value)].name
    if (name === 'access') return t('“{text}”', { text: accessLabels()[value as SiteAccess] })
    if (name === 'admission') return t('“{text}”', { text: admissionLabels()[value as Admission] })
    return settingsCheckboxNames().some((box) => box === name) ? (value === 'on' ? t('yes') : t('no')) : null
  })
}

export function settingsFormValuesOf(site: SiteView, texts: SiteTexts, memberDomains: string[] = []): FormValues {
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
    access: site.access,
    memberDomains: memberDomains.join(', '),
    topics: topics.join('\n'),
    ...Object.fromEntries(siteTextKeys.map((key) => [key, texts[key].markdown])),
    ...boardSettingsFormValuesOf(board),
  }
}
