import type { ReactNode } from 'react'
import { CopyableTextBox } from '#components/organize/copyable-text-box.tsx'
import { ConfirmButton } from '#components/ui/confirm-button.tsx'
import type { FormAction } from '#components/ui/form/form-state.ts'
import { SingleButtonForm } from '#components/ui/form/single-button-form.tsx'
import { isPublicEvent } from '#domains/events/rules-status'
import type { NotesEvent } from '#domains/notes/view'
import { t } from '#lib/translation/t'

type Props = { url: string; event: Pick<NotesEvent, 'id' | 'status'>; stopSharing: FormAction }

/** Above the editor of shared notes: their link, and the button that ends it. */
export function SharedLink({ url, event, stopSharing }: Props): ReactNode {
  return (
    <section aria-labelledby="shared-link" className="mb-8 max-w-[46rem]">
      <h2 id="shared-link" className="field-label">
        {t('Link to these notes')}
      </h2>
      {isPublicEvent(event) ? null : <p className="text-muted">{t('It works once the event is published.')}</p>}
      <CopyableTextBox label={t('Link to these notes')} text={url} short>
        <SingleButtonForm
          action={stopSharing}
          fields={{ eventId: event.id }}
          className="grid justify-items-start gap-3"
        >
          <ConfirmButton
            variant="secondary"
            size="small"
            question={t('Stop sharing these notes?')}
            text={t(
              'The link stops working, and emails that still wait aren’t sent. If you share again, no one who got this link is emailed the new one.',
            )}
            yes={t('Stop sharing')}
          >
            {t('Stop sharing')}
          </ConfirmButton>
        </SingleButtonForm>
      </CopyableTextBox>
    </section>
  )
}
