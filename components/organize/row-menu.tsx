import { Ellipsis } from 'lucide'
import type { ReactNode } from 'react'
import { buttonClass } from '#components/ui/button-class.ts'
import { DetailsMenu } from '#components/ui/details-menu.tsx'
import { Icon } from '#components/ui/icon.tsx'
import { t } from '#lib/translation/t'

/**
 * The menu ⋯ with a row's rare actions, which are ordinary buttons. Put their form around the menu, so that its errors
 * show while the menu is closed. `row` names the row for screen readers.
 */
export function RowMenu({ row, children }: { row: string; children: ReactNode }): ReactNode {
  const summary = (
    <>
      <Icon of={Ellipsis} />
      <span className="sr-only">{t('More for {name}', { name: row })}</span>
    </>
  )
  const summaryClass = buttonClass({ variant: 'secondary', size: 'small' })

  return (
    <DetailsMenu summary={summary} summaryClass={summaryClass} className="row-menu">
      <div className="popup">{children}</div>
    </DetailsMenu>
  )
}
