import type { ReactNode } from 'react'
import { StickyNote } from '#components/ui/sticky-note.tsx'
import { SubmitButton } from '#components/ui/submit-button.tsx'
import { TextLink } from '#components/ui/text-link.tsx'
import { paths } from '#lib/paths'
import { t } from '#lib/translation/t'

/** `isInForm` is false once there is no invitation to save or send. */
type Props = { slug: string; titles: readonly string[]; isInForm: boolean }

/** The topics that emails still leave out. */
export function NewTopics({ slug, titles, isInForm }: Props): ReactNode {
  return (
    <div id="new-topics" className="grid gap-2">
      <p className="fact text-muted">
        {isInForm ? t('Saving or sending adds these topics to the emails.') : t('Emails don’t list these topics yet.')}{' '}
        <TextLink href={paths.board(slug)}>{t('Hide one on the board')}</TextLink>
      </p>
      <ul aria-label={t('New topics')} className="new-topics">
        {titles.map((title) => (
          <StickyNote key={title} as="li" seed={title}>
            <bdi>{title}</bdi>
          </StickyNote>
        ))}
      </ul>
    </div>
  )
}

/** Always stands above Send, so that no one has to send the invitation to add topics. */
export function AddTopicsButton({ isMain }: { isMain: boolean }): ReactNode {
  return (
    <div className="flex flex-wrap items-center gap-x-3 gap-y-1">
      <SubmitButton name="intent" value="add-topics" {...(!isMain && { variant: 'secondary', size: 'small' })}>
        {t('Add these topics')}
      </SubmitButton>
      <p className="fact text-muted">{t('This sends nothing.')}</p>
    </div>
  )
}
