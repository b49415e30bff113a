import type { ReactNode } from 'react'
import { SubmitButton } from '#components/ui/submit-button.tsx'
import { t } from '#lib/translation/t'

/** The `intent` that the Save button submits. The server refuses "draft" if someone published the text meanwhile. */
export const saveIntentOf = (isPublished: boolean): string => (isPublished ? 'save' : 'draft')

type Props = { isPublished: boolean; mayPublish?: boolean; unpublish: string }

/** The save and publish buttons for notes or a page. `unpublish` is the `intent` value of the unpublish button. */
export function SaveAndPublishButtons({ isPublished, mayPublish = true, unpublish }: Props): ReactNode {
  return (
    <div className="flex flex-wrap gap-3">
      <SubmitButton
        name="intent"
        value={saveIntentOf(isPublished)}
        variant={isPublished || !mayPublish ? 'primary' : 'secondary'}
      >
        {isPublished ? t('Save') : t('Save draft')}
      </SubmitButton>
      {mayPublish ? (
        <SubmitButton
          name="intent"
          value={isPublished ? unpublish : 'publish'}
          variant={isPublished ? 'secondary' : 'primary'}
        >
          {isPublished ? t('Save and unpublish') : t('Save and publish')}
        </SubmitButton>
      ) : null}
      <span className="hidden noscript:contents">
        <SubmitButton formNoValidate name="intent" value="preview" variant="quiet">
          {t('Preview')}
        </SubmitButton>
      </span>
    </div>
  )
}
