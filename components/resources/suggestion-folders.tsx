import type { ReactNode } from 'react'
import { ConfirmButton } from '#components/ui/confirm-button.tsx'
import type { FormAction } from '#components/ui/form/form-state.ts'
import { SingleButtonForm } from '#components/ui/form/single-button-form.tsx'
import { TextLink } from '#components/ui/text-link.tsx'
import type { SuggestionFolder } from '#domains/resources/suggestions/rules'
import { paths } from '#lib/paths'
import { t, tIn } from '#lib/translation/t'

type ButtonsProps = { folder?: string; count: number; decide: FormAction }

/** The buttons that approve or dismiss the links of one folder, or without `folder`, of all. */
export function FolderButtons({ folder, count, decide }: ButtonsProps): ReactNode {
  const fields = { ...(folder !== undefined && { folder }), count: String(count) }
  const which = <span className="sr-only">: {folder ?? t('all folders')}</span>
  return (
    <div className="flex flex-wrap items-start gap-2">
      <SingleButtonForm action={decide} fields={{ ...fields, decision: 'approve' }}>
        <ConfirmButton
          variant="secondary"
          size="small"
          question={t('Add {count, plural, one {# link} other {# links}} to the library?', { count })}
          text={t('Everyone will see their addresses, titles, notes and tags.')}
          yes={t('Approve')}
        >
          {t('Approve {count, plural, one {# link} other {# links}}', { count })}
          {which}
        </ConfirmButton>
      </SingleButtonForm>
      <SingleButtonForm action={decide} fields={{ ...fields, decision: 'dismiss' }}>
        <ConfirmButton
          variant="secondary"
          size="small"
          question={t('Dismiss {count, plural, one {# link} other {# links}}?', { count })}
          text={t('You can’t undo this.')}
          yes={tIn('reject a suggestion', 'Dismiss')}
        >
          {tIn('reject a suggestion', 'Dismiss')}
          {which}
        </ConfirmButton>
      </SingleButtonForm>
    </div>
  )
}

type Props = { folders: readonly SuggestionFolder[]; total: number; decide: FormAction }

const maxFolders = 100
const rowClass = 'flex flex-wrap items-center justify-between gap-x-8 gap-y-2'

/** The folders of imported suggestions. `total` also counts the suggestions that need a decision of their own. */
export function SuggestionFolders({ folders, total, decide }: Props): ReactNode {
  const inFolders = folders.reduce((sum, { count }) => sum + count, 0)
  if (inFolders < 2) return null
  return (
    <ul aria-label={t('Folders')} className="card card-small mb-8 grid gap-4">
      {folders.length > 1 ? (
        <li className={`${rowClass} border-line border-b pb-4`}>
          <strong>{t('All folders')}</strong>
          <FolderButtons count={inFolders} decide={decide} />
        </li>
      ) : null}
      {folders.slice(0, maxFolders).map(({ name, count }) => (
        <li key={name} className={rowClass}>
          <span className="min-w-0 flex-[1_1_16rem] wrap-anywhere">
            <TextLink href={paths.organizeSuggestions(name)}>
              <bdi>{name}</bdi>
            </TextLink>
          </span>
          <FolderButtons folder={name} count={count} decide={decide} />
        </li>
      ))}
      {folders.length > maxFolders ? (
        <li className="text-muted">{t('These are the first {count}.', { count: maxFolders })}</li>
      ) : null}
      {total > inFolders ? (
        <li className="text-fine text-muted">
          {t('Links that may be private or lead to a call are in no folder. Decide on them one by one.')}
        </li>
      ) : null}
    </ul>
  )
}
