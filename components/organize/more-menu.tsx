import { Ellipsis, type IconNode } from 'lucide'
import type { ReactNode } from 'react'
import { ButtonLink } from '#components/ui/button.tsx'
import { buttonClass } from '#components/ui/button-class.ts'
import { DetailsMenu } from '#components/ui/details-menu.tsx'
import { Icon } from '#components/ui/icon.tsx'
import { t } from '#lib/translation/t'

type Props = { subject: string; id?: string; children: ReactNode }

/**
 * The menu ⋯ with the rare actions of a row or a page, which are ordinary buttons. Put their form around the menu, so
 * that its errors show while the menu is closed. `subject` names the row or page for screen readers. A row's menu may
 * cover other rows, so its items name their row too.
 */
export function MoreMenu({ subject, id, children }: Props): ReactNode {
  const summary = (
    <>
      <Icon of={Ellipsis} />
      <span className="sr-only">{t('More for {name}', { name: subject })}</span>
    </>
  )
  const summaryClass = buttonClass({ variant: 'secondary', size: 'small' })

  return (
    <DetailsMenu summary={summary} summaryClass={summaryClass} summaryId={id} className="more-menu">
      <div className="popup">{children}</div>
    </DetailsMenu>
  )
}

type MoreMenuLinkProps = { href: string; icon: IconNode; plain?: boolean; children: ReactNode }

export function MoreMenuLink({ href, icon, plain = false, children }: MoreMenuLinkProps): ReactNode {
  return (
    <ButtonLink href={href} plain={plain} variant="secondary">
      <Icon of={icon} />
      {children}
    </ButtonLink>
  )
}
