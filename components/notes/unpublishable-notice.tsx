import type { ReactNode } from 'react'
import type { FormAction } from '#components/ui/form/form-state.ts'
import { SingleButtonForm } from '#components/ui/form/single-button-form.tsx'
import { Notice } from '#components/ui/notice.tsx'
import { SubmitButton } from '#components/ui/submit-button.tsx'
import type { Unpublishable } from '#domains/notes/view'
import { t } from '#lib/translation/t'
import { QuoteList } from './notes-warnings.tsx'

type Props = {
  eventId: string
  found: Unpublishable
  isDraft: boolean
  /** Missing beside the editor, whose own text the button wouldn't change. */
  remove?: FormAction | undefined
}

/** Names what readers may not get, with the button that removes it. */
export function UnpublishableNotice({ eventId, found: { items, joinLinks }, isDraft, remove }: Props): ReactNode {
  if (items.length + joinLinks.length === 0) return null

  return (
    <Notice tone="warning" title={isDraft ? t('Remove this before sharing or publishing') : t('Readers can see this')}>
      <div className="grid gap-2">
        <QuoteList label={t('The link to join, which is only for guests:')} quotes={joinLinks} />
        <QuoteList label={t('Hidden or taken back on the board:')} quotes={items} />
        {remove ? (
          <SingleButtonForm action={remove} fields={{ eventId }} className="grid justify-items-start gap-3">
            <SubmitButton>{t('Remove from the notes')}</SubmitButton>
          </SingleButtonForm>
        ) : null}
      </div>
    </Notice>
  )
}
