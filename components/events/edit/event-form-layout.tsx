'use client'

import { type ReactNode, useState } from 'react'
import { MarkdownEditor } from '#components/editor/markdown-editor.tsx'
import { TextInput } from '#components/ui/field.tsx'
import { ErrorSummary } from '#components/ui/form/error-summary.tsx'
import type { FormValues } from '#components/ui/form/form-state.ts'
import { formValues } from '#components/ui/form/form-state.ts'
import { UnsavedDraft } from '#components/ui/unsaved-draft.tsx'
import type { SavedCoverAndVenue } from '#domains/events/changes/cover-venue'
import { t } from '#lib/translation/t'
import type { EventFormFields } from './event-form-state.ts'
import { EventOptions } from './event-options.tsx'
import { PictureFields } from './picture-fields.tsx'
import { SelectField } from './select-field.tsx'
import { ShuffleCoverButton } from './shuffle-cover.tsx'

// Not translated: names of form fields.
const hiddenFieldNames =
  'id revision opened copyOf coverSeen placeSeen placeRevision coverAltWas photoAltWas directionsWas doorCodeWas'.split(
    ' ',
  )

type Props = {
  fields: EventFormFields
  extras: SavedCoverAndVenue
  /** The key of the unsaved draft: the signed-in person's id, and a name for this form. */
  draft: { who: string; name: string }
  when: ReactNode
  /** Renders more collapsible sections from the current values. `children` does the same for the end of the form. */
  options: (live: FormValues) => ReactNode
  children: (live: FormValues) => ReactNode
}

export function EventFormLayout({ fields, extras, draft, when, options, children }: Props): ReactNode {
  const { state, submit, field, typed } = fields
  const [live, setLive] = useState(typed)
  return (
    <form
      action={submit}
      onInput={({ currentTarget }) => setLive(formValues(new FormData(currentTarget)))}
      onReset={() => setLive(typed)}
      className="group/event grid grid-cols-[minmax(0,1fr)] items-start gap-x-10 gap-y-5 lg:grid-cols-[minmax(0,1fr)_19rem] lg:grid-rows-[auto_1fr]"
    >
      <div className="grid gap-4">
        <UnsavedDraft {...draft} answer={state} />
        <ErrorSummary failure={state.failure} scope={field('title').scope ?? ''} />
        {hiddenFieldNames.map((name) =>
          typed[name] === undefined ? null : (
            <input key={name} type="hidden" name={name} value={typed[name]} readOnly />
          ),
        )}
        <TextInput {...field('title')} label={t('Title')} required />
        {when}
        <div className="flex flex-wrap items-start gap-4">
          <div className="min-w-0 max-sm:flex-1 sm:w-52">
            <SelectField
              {...field('mode')}
              label={t('Format')}
              options={[
                ['in-person', t('In person')],
                ['online', t('Online')],
                ['hybrid', t('In person and online')],
              ]}
            />
          </div>
          <div className="w-32">
            <TextInput
              {...field('capacity')}
              label={live.mode === 'hybrid' && live.separateSeats === 'yes' ? t('Seats in person') : t('Seats')}
              placeholder={t('No limit')}
              inputMode="numeric"
              autoComplete="off"
              aria-describedby="seats-hint"
            />
          </div>
          {/* Too long for the field's width. At a hybrid event, it also moves the next two fields to a row of their own. */}
          <div className="-mt-3 basis-full group-has-[option[value=online]:checked]/event:hidden sm:ps-56 sm:group-has-[option[value=in-person]:checked]/event:order-last">
            <p id="seats-hint" className="field-hint">
              {t('Organizers and moderators need no seat. Leave room for them.')}
            </p>
          </div>
          <div className="min-w-0 grow basis-full group-has-[option[value=online]:checked]/event:hidden sm:basis-32">
            <TextInput {...field('place')} label={t('Place')} placeholder={t('Room, street, city')} />
          </div>
          <div className="min-w-0 grow basis-full group-has-[option[value=in-person]:checked]/event:hidden sm:basis-32">
            {/* Not type="url", since browsers would refuse to submit the form if this field is hidden and invalid. */}
            <TextInput
              {...field('joinUrl')}
              inputMode="url"
              label={t('Link to join')}
              optional
              hint={t('Only for guests with a seat.')}
              placeholder="https://"
              autoComplete="off"
            />
          </div>
        </div>
        <MarkdownEditor
          {...field('summary')}
          text={{ textKind: 'other' }}
          label={t('Summary')}
          optional
          placeholder={t('What is it about? You can use Markdown.')}
        />
      </div>
      <div className="lg:row-span-2">
        <PictureFields fields={fields} name="cover" label={t('Cover')} saved={extras.cover}>
          {typed.id && extras.coverSpec ? (
            <ShuffleCoverButton cover={extras.coverSpec} fields={fields} />
          ) : (
            <p className="text-fine text-muted">
              {t('Without a cover, each event gets a café table of its own. You can shuffle it under Edit event.')}
            </p>
          )}
        </PictureFields>
        <div className="mt-5 border-line border-b">
          <EventOptions fields={fields} live={live} photo={extras.photo} />
          {options(live)}
        </div>
      </div>
      <div className="grid gap-5">{children(live)}</div>
    </form>
  )
}
