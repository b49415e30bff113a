import type { ReactNode } from 'react'
import { SearchPill } from '#components/search/search-pill.tsx'
import { paths } from '#lib/paths'
import { t } from '#lib/translation/t'

/** Searches the topics of published notes. */
export function NotesSearch(): ReactNode {
  return (
    <SearchPill
      action={paths.search()}
      scope="notes"
      label={t('Search the notes')}
      placeholder={t('What did we say about…')}
      className="notes-list-search"
    >
      <input type="hidden" name="kind" value="discussion" />
    </SearchPill>
  )
}
