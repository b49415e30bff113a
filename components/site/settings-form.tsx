'use client'

import type { ReactNode } from 'react'
import { MarkdownEditor } from '#components/editor/markdown-editor.tsx'
import { AutocompleteInput, type Suggestion } from '#components/ui/autocomplete-input.tsx'
import { CollapsibleFields } from '#components/ui/collapsible-fields.tsx'
import { Select, TextArea, TextInput } from '#components/ui/field.tsx'
import { serializeInitialFormValues } from '#components/ui/form/edit-conflict.ts'
import { ErrorSummary } from '#components/ui/form/error-summary.tsx'
import type { FormAction, FormValues } from '#components/ui/form/form-state.ts'
import { useForm } from '#components/ui/form/use-form.ts'
import { SubmitButton } from '#components/ui/submit-button.tsx'
import { UnsavedDraft } from '#components/ui/unsaved-draft.tsx'
import type { SiteAccess } from '#domains/site/view'
import { languageOf, languages, perLanguage } from '#lib/language'
import { t } from '#lib/translation/t'
import { AccentColorField } from './accent-color-field.tsx'
import { AccessFields } from './access-fields.tsx'
import { BoardSettingsFields } from './board-settings-fields.tsx'
import { LanguageField } from './language-field.tsx'
import { LogoField } from './logo-field.tsx'
import { hourCycleLabel, settingsFormScope as scope, settingsCheckboxNames } from './settings-form-values.ts'

const boardFields = perLanguage(() => [
  'votesEach',
  'ladder',
  'extensions',
  'admission',
  'romanVoteSeconds',
  ...settingsCheckboxNames(),
])

type Text = { name: string; label: string; hint: string }
const namesOf = (texts: Text[]) => texts.map(({ name }) => name)

const aboutTexts = perLanguage((): Text[] => [
  { name: 'about', label: t('About'), hint: t('Who you are. It comes first on the About page.') },
  { name: 'format', label: t('Format'), hint: t('How your events work.') },
  { name: 'problems', label: t('Problems worth a coffee'), hint: t('Questions your community keeps coming back to.') },
  { name: 'credits', label: t('Who runs this'), hint: t('Organizers, with links.') },
  { name: 'call', label: t('Join in'), hint: t('Your call for volunteers, speakers, and hosts.') },
])

const policyTexts = perLanguage((): Text[] => [
  {
    name: 'conduct',
    label: t('Code of conduct'),
    hint: t('How you treat each other. Leave blank to use the standard one.'),
  },
  {
    name: 'privacy',
    label: t('Privacy: your additions'),
    hint: t('Who is responsible, where your server is, and who you share data with. We fill in the rest of the page.'),
  },
  { name: 'imprint', label: t('Imprint'), hint: t('Name and postal address, if your country requires them.') },
])

type Props = {
  /** The signed-in organizer's id, under which the unsaved draft is stored. */
  who: string
  action: FormAction
  values: FormValues
  zones: readonly Suggestion[]
  logoVersion: number | null
  access: SiteAccess
  memberCount: number
}

/** The form for the site’s settings. Keeps its values after an error. */
export function SettingsForm({ who, action, values, zones, logoVersion, access, memberCount }: Props): ReactNode {
  const { state, failure, submit, field, typed } = useForm(action, {
    scope,
    defaults: (result) => (result.failure ? result.values : values),
  })
  const hasError = (names: string[]) => names.some((name) => failure?.fields?.[name])
  return (
    <form action={submit} className="grid max-w-[46rem] gap-6">
      <UnsavedDraft who={who} name="site" answer={state} />
      <ErrorSummary failure={failure} scope={scope} />
      <input key={`revision-${typed.revision}`} type="hidden" name="revision" value={typed.revision} readOnly />
      <input type="hidden" name="opened" value={typed.opened ?? serializeInitialFormValues(values)} readOnly />
      <div className="grid items-start gap-6 sm:grid-cols-2">
        <TextInput {...field('name')} label={t('Name')} required />
        <AutocompleteInput {...field('timeZone')} label={t('Time zone')} options={zones} required />
        <LanguageField
          key={`language-${typed.language}`}
          {...field('language')}
          onChange={({ target }) => {
            const clock = target.form?.elements.namedItem('hourCycle')
            if (clock instanceof HTMLSelectElement) clock.value = languages[languageOf(target.value)].hourCycle
          }}
        />
        <Select
          key={`times-${typed.hourCycle}`}
          {...field('hourCycle')}
          label={t('Time format')}
          hint={t('For emails and previews. On the site, people see the format their browser uses.')}
        >
          {(['h12', 'h23'] as const).map((value) => (
            <option key={value} value={value}>
              {hourCycleLabel(value)}
            </option>
          ))}
        </Select>
      </div>
      <TextInput {...field('headline')} label={t('Headline')} optional placeholder={values.name} />
      <TextInput
        {...field('tagline')}
        label={t('Tagline')}
        optional
        hint={t('One sentence that introduces you to strangers. Without it, we use the start of About.')}
      />
      <TextInput
        {...field('hosts')}
        label={t('Hosted by')}
        optional
        placeholder={values.name}
        hint={t('Shown on upcoming events.')}
      />
      <div className="grid items-start gap-6 sm:grid-cols-2">
        <LogoField scope={scope} version={logoVersion} failure={failure} isRemoved={typed.logoRemoved === 'on'} />
        <AccentColorField {...field('accent')} />
      </div>
      <div className="border-line border-t">
        <CollapsibleFields
          title={t('Contact and times')}
          summary={values.contactEmail || t('No contact address yet')}
          open={hasError(['contactEmail', 'frequency'])}
        >
          <TextInput
            {...field('contactEmail')}
            type="email"
            label={t('Contact')}
            optional
            hint={t('Shown on every page, so people can reach you.')}
            autoComplete="off"
          />
          <TextInput {...field('frequency')} label={t('How often you meet')} optional placeholder={t('monthly')} />
        </CollapsibleFields>
        <AccessFields field={field} saved={access} memberCount={memberCount} />
        <CollapsibleFields
          title={t('About page')}
          summary={t('Who you are, format, popular topics')}
          open={hasError(['topics', ...namesOf(aboutTexts())])}
        >
          <p className="text-muted">{t('These texts use Markdown.')}</p>
          {aboutTexts().map(({ name, label, hint }) => (
            <MarkdownEditor
              key={name}
              {...field(name)}
              text={{ textKind: 'other' }}
              label={label}
              optional
              hint={hint}
            />
          ))}
          <TextArea
            {...field('topics')}
            label={t('Popular topics')}
            optional
            hint={t('One topic per line. They show as ideas while an event has few topics.')}
            rows={5}
          />
        </CollapsibleFields>
        <CollapsibleFields
          title={t('Policies')}
          summary={t('Code of conduct, privacy, imprint')}
          open={hasError(namesOf(policyTexts()))}
        >
          <p className="text-muted">{t('These texts use Markdown.')}</p>
          {policyTexts().map(({ name, label, hint }) => (
            <TextArea key={name} {...field(name)} label={label} optional hint={hint} rows={6} />
          ))}
        </CollapsibleFields>
        <CollapsibleFields
          title={t('New boards')}
          summary={t('Votes per person: {votes}. Minutes per topic: {minutes}.', {
            votes: values.votesEach ?? '',
            minutes: values.ladder ?? '',
          })}
          open={hasError(boardFields())}
        >
          <p className="text-muted">
            {t('Upcoming boards that no one has joined follow a change, unless it makes them less private.')}
          </p>
          <BoardSettingsFields field={field} values={typed} />
        </CollapsibleFields>
      </div>
      <div>
        <SubmitButton>{t('Save')}</SubmitButton>
      </div>
    </form>
  )
}
