import type { ReactNode } from 'react'
import { ButtonLink } from '#components/ui/button.tsx'
import { Card } from '#components/ui/card.tsx'
import { t } from '#lib/translation/t'

/** A toolbar's link opens its panel with `?open=`. `closeHref` is the same page without that. */
export type PanelState = { isOpen: boolean; closeHref: string }

/** What a toolbar's action opens below it. It is rendered while closed too, so that its form can open it on an error. */
export function ToolbarPanel(props: PanelState & { title: string; children: ReactNode }): ReactNode {
  const { title, isOpen, closeHref, children } = props

  return (
    <Card as="section" hidden={!isOpen} className="mb-5 max-w-[32rem]">
      <div className="mb-3 flex items-center justify-between gap-4">
        <h2 className="text-lead">{title}</h2>
        {/* A full page load, since a form's error would otherwise keep the panel open. */}
        <ButtonLink href={closeHref} plain variant="quiet" size="small">
          {t('Close')}
        </ButtonLink>
      </div>
      {children}
    </Card>
  )
}
