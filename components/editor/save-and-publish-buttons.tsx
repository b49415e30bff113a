import type { ReactNode } from 'react'
import { SubmitButton } from '#components/ui/submit-button.tsx'
import { t } from '#lib/translation/t'

/** The `intent` that the Save button submits. The server refuses "draft" if the text has got readers meanwhile. */
export const saveIntentOf = (hasReaders: boolean): string => (hasReaders ? 'save' : 'draft')

type Props = {
  isPublished: boolean
  /** For notes, which can also be shared by link: whether they are. */
  sharing?: 'off' | 'on'
  mayPublish?: boolean
  /** The `intent` value of the unpublish button. */
  unpublish: string
}

/** The save and publish buttons for notes or a page. */
export function SaveAndPublishButtons({ isPublished, sharing, mayPublish = true, unpublish }: Props): ReactNode {
  const hasReaders = isPublished || sharing === 'on'

  return (
    <div className="flex flex-wrap gap-3">
      <SubmitButton
        name="intent"
        value={saveIntentOf(hasReaders)}
        variant={hasReaders || !mayPublish ? 'primary' : 'secondary'}
      >
        {hasReaders ? t('Save') : t('Save draft')}
      </SubmitButton>
      {mayPublish && sharing && !hasReaders ? (
        <SubmitButton name="intent" value="share" variant="secondary">
          {t('Save and share by link')}
        </SubmitButton>
      ) : null}
      {mayPublish ? (
        <SubmitButton
          name="intent"
          value={isPublished ? unpublish : 'publish'}
          variant={hasReaders ? 'secondary' : 'primary'}
        >
          {isPublished ? t('Save and unpublish') : t('Save and publish')}
        </SubmitButton>
      ) : null}
      <span className="hidden noscript:contents">
        <SubmitButton formNoValidate name="intent" value="preview" variant="secondary">
          {t('Preview')}
        </SubmitButton>
      </span>
    </div>
  )
}
