import { Search } from 'lucide'
import type { ReactNode } from 'react'
import { Icon } from '#components/ui/icon.tsx'
import { LimitedTextInput } from '#components/ui/limited-text-input.tsx'
import { paths } from '#lib/paths'
import { maxQueryLength, searchTooLongMessage } from '#lib/text-length'
import { t, tIn } from '#lib/translation/t'

/** Searches the topics of published notes. A plain form, which works without JavaScript. */
export function NotesSearch(): ReactNode {
  return (
    <search className="archive-search">
      <form method="get" action={paths.search()}>
        <LimitedTextInput
          scope="notes"
          name="q"
          type="search"
          label={<span className="sr-only">{t('Search the notes')}</span>}
          placeholder={t('What did we say about…')}
          defaultValue=""
          limit={maxQueryLength}
          tooLong={searchTooLongMessage()}
        />
        <input type="hidden" name="kind" value="discussion" />
        <button type="submit" aria-label={tIn('verb', 'Search')}>
          <Icon of={Search} />
        </button>
      </form>
    </search>
  )
}
