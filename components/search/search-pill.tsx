import { Search } from 'lucide'
import type { ComponentProps, ReactNode } from 'react'
import { cx } from '#components/ui/cx.ts'
import { Icon } from '#components/ui/icon.tsx'
import { LimitedTextInput } from '#components/ui/limited-text-input.tsx'
import { maxQueryLength, searchTooLongMessage } from '#lib/text/text-length'
import { t } from '#lib/translation/t'

type Props = Pick<ComponentProps<typeof LimitedTextInput>, 'scope' | 'placeholder' | 'errors'> & {
  action: string
  /** Only for screen readers, since the placeholder says the same. */
  label: string
  typed?: string
  limit?: number
  className?: string
  /** Hidden fields to send along. */
  children?: ReactNode
}

/** The round search field at the top of a page. A plain form, which works without JavaScript. */
export function SearchPill({ action, label, typed = '', className, children, ...input }: Props): ReactNode {
  return (
    <search className={cx('search-pill', className)}>
      <form method="get" action={action}>
        {children}
        <LimitedTextInput
          limit={maxQueryLength}
          {...input}
          name="q"
          type="search"
          label={label}
          defaultValue={typed}
          tooLong={searchTooLongMessage()}
        />
        <button type="submit" aria-label={t('Find')}>
          <Icon of={Search} size={18} />
        </button>
      </form>
    </search>
  )
}
