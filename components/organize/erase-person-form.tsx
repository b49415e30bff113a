import type { ReactNode } from 'react'
import { Checkbox, TextInput } from '#components/ui/field.tsx'
import type { FormAction } from '#components/ui/form/form-state.ts'
import { SingleButtonForm } from '#components/ui/form/single-button-form.tsx'
import { SubmitButton } from '#components/ui/submit-button.tsx'
import { t } from '#lib/translation/t'

/** Deletes a person’s data on their request. The organizer confirms by typing the person’s email address. */
export function ErasePersonForm({ personId, forget }: { personId: string; forget: FormAction }): ReactNode {
  return (
    <SingleButtonForm action={forget} fields={{ personId }} className="grid max-w-[28rem] justify-items-start gap-4">
      <p className="text-muted">
        {t(
          'Use this when someone asks you to delete their data. You can’t undo it. We delete their account and email address, remove their name, and cancel their RSVPs. Meeting notes lose the name beside their actions, but keep it where someone typed it.',
        )}
      </p>
      <Checkbox
        scope="forget"
        name="words"
        label={t('Delete the text of their topics and notes, too')}
        hint={t(
          'They leave boards and meeting notes, even published ones. Anonymous topics stay, and so do imported texts, and lines that an editor put in other words.',
        )}
      />
      <TextInput
        scope="forget"
        name="email"
        type="email"
        label={t('Type their email address to confirm')}
        autoComplete="off"
        required
      />
      <SubmitButton variant="danger">{t('Erase their data')}</SubmitButton>
    </SingleButtonForm>
  )
}
