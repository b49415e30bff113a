'use client'

import type { ReactNode } from 'react'
import { MarkdownEditor } from '#components/editor/markdown-editor.tsx'
import { serializeInitialFormValues } from '#components/organize/edit-conflict.ts'
import { ErrorSummary } from '#components/organize/error-summary.tsx'
import type { FormAction, FormValues } from '#components/organize/form-state.ts'
import { useForm } from '#components/organize/use-form.ts'
import { AutocompleteInput, type Suggestion } from '#components/ui/autocomplete-input.tsx'
import { CollapsibleFields } from '#components/ui/collapsible-fields.tsx'
import { Select, TextArea, TextInput } from '#components/ui/field.tsx'
import { SubmitButton } from '#components/ui/submit-button.tsx'
import { UnsavedDraft } from '#components/ui/unsaved-draft.tsx'
import { languageOf, languages } from '#lib/language'
import { defaultHeadline } from '#lib/site/view'
import { AccentColorField } from './accent-color-field.tsx'
import { BoardSettingsFields } from './board-settings-fields.tsx'
import { LanguageField } from './language-field.tsx'
import { hourCycleLabels, settingsCheckboxNames } from './settings-form-values.ts'

const scope = 'site'

const boardFields = ['votesEach', 'ladder', 'extensions', 'admission', 'romanVoteSeconds', ...settingsCheckboxNames]

type Text = { name: string; label: string; hint: string }
const namesOf = (texts: Text[]) => texts.map(({ name }) => name)

const aboutTexts: Text[] = [
  { name: 'about', label: 'About', hint: 'Who you are. It comes first on the About page.' },
  { name: 'format', label: 'Format', hint: 'How your events work.' },
  { name: 'problems', label: 'Problems worth a coffee', hint: 'Questions your community keeps coming back to.' },
  { name: 'credits', label: 'Who runs this', hint: 'Organizers, with links.' },
  { name: 'call', label: 'Join in', hint: 'Your call for volunteers, speakers, and hosts.' },
]

const policyTexts: Text[] = [
  {
    name: 'conduct',
    label: 'Code of conduct',
    hint: 'How you treat each other. Leave blank to use the standard one.',
  },
  {
    name: 'privacy',
    label: 'Privacy: your additions',
    hint: 'Who is responsible, where your server is, and who you share data with. We fill in the rest of the page.',
  },
  { name: 'imprint', label: 'Imprint', hint: 'Name and postal address, if your country requires them.' },
]

type Props = {
  /** The signed-in organizer's id, under which the unsaved draft is stored. */
  who: string
  action: FormAction
  values: FormValues
  zones: readonly Suggestion[]
}

/** The form for the site’s settings, except the logo. Keeps its values after an error. */
export function SettingsForm({ who, action, values, zones }: Props): ReactNode {
  const { state, failure, submit, field, typed } = useForm(action, {
    scope,
    defaults: (result) => (result.failure ? result.values : values),
  })
  const hasError = (names: string[]) => names.some((name) => failure?.fields?.[name])
  return (
    <form action={submit} className="grid max-w-[46rem] gap-6">
      <UnsavedDraft who={who} name="site" answer={state} />
      <ErrorSummary failure={failure} scope={scope} />
      <input key={`revision ${typed.revision}`} type="hidden" name="revision" value={typed.revision} readOnly />
      <input type="hidden" name="opened" value={typed.opened ?? serializeInitialFormValues(values)} readOnly />
      <div className="grid items-start gap-6 sm:grid-cols-2">
        <TextInput {...field('name')} label="Name" required />
        <AutocompleteInput {...field('timeZone')} label="Time zone" options={zones} required />
        <LanguageField
          key={`language ${typed.language}`}
          {...field('language')}
          onChange={({ target }) => {
            const clock = target.form?.elements.namedItem('hourCycle')
            if (clock instanceof HTMLSelectElement) clock.value = languages[languageOf(target.value)].hourCycle
          }}
        />
        <Select
          key={`times ${typed.hourCycle}`}
          {...field('hourCycle')}
          label="Time format"
          hint="For emails and previews. On the site, people see the format their browser uses."
        >
          {Object.entries(hourCycleLabels).map(([value, words]) => (
            <option key={value} value={value}>
              {words}
            </option>
          ))}
        </Select>
      </div>
      <TextInput {...field('headline')} label="Headline" optional placeholder={defaultHeadline} />
      <TextInput
        {...field('tagline')}
        label="Tagline"
        optional
        hint="One sentence below the headline on the home page."
      />
      <TextInput
        {...field('hosts')}
        label="Hosted by"
        optional
        placeholder={values.name}
        hint="Shown on every event."
      />
      <AccentColorField {...field('accent')} />
      <div className="border-line border-t">
        <CollapsibleFields
          title="Contact and times"
          summary={values.contactEmail || 'No contact address yet'}
          open={hasError(['contactEmail', 'frequency'])}
        >
          <TextInput
            {...field('contactEmail')}
            type="email"
            label="Contact"
            optional
            hint="Shown on every page, so people can reach you."
            autoComplete="off"
          />
          <TextInput {...field('frequency')} label="How often you meet" optional placeholder="monthly" />
        </CollapsibleFields>
        <CollapsibleFields
          title="About page"
          summary="Who you are, format, popular topics"
          open={hasError(['topics', ...namesOf(aboutTexts)])}
        >
          <p className="text-muted">These texts use Markdown.</p>
          {aboutTexts.map(({ name, label, hint }) => (
            <MarkdownEditor
              key={name}
              {...field(name)}
              text={{ textKind: 'other' }}
              label={label}
              optional
              hint={hint}
            />
          ))}
          <TextArea {...field('topics')} label="Popular topics" optional hint="One topic per line." rows={5} />
        </CollapsibleFields>
        <CollapsibleFields
          title="Policies"
          summary="Code of conduct, privacy, imprint"
          open={hasError(namesOf(policyTexts))}
        >
          <p className="text-muted">These texts use Markdown.</p>
          {policyTexts.map(({ name, label, hint }) => (
            <TextArea key={name} {...field(name)} label={label} optional hint={hint} rows={6} />
          ))}
        </CollapsibleFields>
        <CollapsibleFields
          title="New boards"
          summary={`Votes per person: ${values.votesEach}. Minutes per topic: ${values.ladder}.`}
          open={hasError(boardFields)}
        >
          <p className="text-muted">Existing boards keep their settings.</p>
          <BoardSettingsFields field={field} values={typed} />
        </CollapsibleFields>
      </div>
      <div>
        <SubmitButton>Save</SubmitButton>
      </div>
    </form>
  )
}
