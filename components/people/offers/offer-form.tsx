import type { ReactNode } from 'react'
import { TrapField } from '#components/layout/trap-field.tsx'
import { OwnEmailField } from '#components/people/own-email-field.tsx'
import { CollapsibleFields } from '#components/ui/collapsible-fields.tsx'
import { Checkbox, TextArea, TextInput } from '#components/ui/field.tsx'
import { FormErrors } from '#components/ui/form-errors.tsx'
import { SubmitButton } from '#components/ui/submit-button.tsx'
import { TextLink } from '#components/ui/text-link.tsx'
import { type OfferField, type OfferKind, offerFormFor } from '#domains/people/offers/view-forms'
import type { Draft } from '#lib/http/form-drafts'
import { paths } from '#lib/paths'
import { t } from '#lib/translation/t'

type Props = {
  kind: OfferKind
  /** "learn" if the person asks for a talk instead of offering one. */
  side: 'learn' | undefined
  /** Prefills the topic of a talk. */
  topic: string | undefined
  draft: Draft | null
  /** The signed-in member, whose email address needs no confirmation. */
  own: { name: string; email: string } | null
  membersOnly: boolean
}

/** The form to offer help, a talk or a room. Works without JavaScript. */
export function OfferForm({ kind, side, topic, draft, own, membersOnly }: Props): ReactNode {
  const { fields, button } = offerFormFor(kind, { side })
  // Ignore rejected input that came from the form for another kind of offer.
  const ownDraft = draft?.values.kind === kind ? draft : null
  const fieldProps = (name: string) => ({
    scope: 'offer',
    name,
    defaultValue: ownDraft?.values[name] ?? (name === 'topic' ? topic : undefined),
    errors: ownDraft?.failure?.fields?.[name],
  })
  const renderField = (field: OfferField) => (
    <OfferInput key={field.name} field={field} fieldProps={fieldProps(field.name)} />
  )
  const folded = kind === 'host' ? fields.filter(({ optional }) => optional) : []
  return (
    <form method="post" action={paths.api.offers()} data-sends-email data-keeps-all-input className="grid gap-6">
      <FormErrors failure={ownDraft?.failure} scope="offer" />
      <input type="hidden" name="kind" value={kind} />
      {side ? <input type="hidden" name="side" value={side} /> : null}
      {fields.filter((field) => !folded.includes(field)).map(renderField)}
      {folded.length > 0 ? (
        <CollapsibleFields title={t('Access, dates, and equipment')} summary={t('Optional')} open={ownDraft !== null}>
          {folded.map(renderField)}
        </CollapsibleFields>
      ) : null}
      <TextInput
        {...fieldProps('name')}
        label={t('Your name')}
        autoComplete="name"
        required
        defaultValue={ownDraft?.values.name ?? own?.name}
      />
      {membersOnly && own ? (
        <OwnEmailField email={own.email} />
      ) : (
        <TextInput
          {...fieldProps('email')}
          type="email"
          label={t('Email')}
          hint={own ? undefined : t('So we can answer. We’ll email you a link to confirm.')}
          autoComplete="email"
          required
          defaultValue={ownDraft?.values.email ?? own?.email}
        />
      )}
      <div className="flex flex-wrap items-center gap-x-6 gap-y-3">
        <SubmitButton>{button}</SubmitButton>
        <p className="max-w-[26rem] text-fine text-muted">
          {t('Only organizers read this.')}{' '}
          {kind === 'speaker' ? `${t('They may pass on the topic, but never your name or email address.')} ` : null}
          <TextLink href={paths.privacy()}>{t('What we keep, and for how long')}</TextLink>
        </p>
      </div>
      <TrapField />
    </form>
  )
}

type FieldState = { scope: string; name: string; defaultValue: string | undefined; errors: string[] | undefined }

function OfferInput({ field, fieldProps }: { field: OfferField; fieldProps: FieldState }): ReactNode {
  const { label, hint, long, count, day, checkbox: isCheckbox, optional = false } = field
  if (isCheckbox) {
    const { defaultValue, ...same } = fieldProps
    return <Checkbox {...same} label={label} hint={hint} defaultChecked={defaultValue !== undefined} />
  }
  const shared = { ...fieldProps, label, hint, optional, required: !optional }
  if (day) return <TextInput {...shared} type="date" min="1900-01-01" max="2999-12-31" />
  if (long) return <TextArea {...shared} rows={4} />
  return <TextInput {...shared} autoComplete="off" {...(count && { inputMode: 'numeric' as const })} />
}
