'use client'

import type { MouseEvent, ReactNode } from 'react'
import { buttonClass } from '#components/ui/button-class.ts'
import { Card } from '#components/ui/card.tsx'
import { FocusedPanel } from '#components/ui/focused-panel.tsx'
import { t } from '#lib/translation/t'

/** A toolbar's link opens its panel with `?open=`. `closeHref` is the same page without that. Close leads to `openerId`. */
export type PanelState = { isOpen: boolean; closeHref: string; openerId: string }

/** What a toolbar's action opens below it. It is rendered while closed too, so that its form can open it on an error. */
export function ToolbarPanel(props: PanelState & { title: string; children: ReactNode }): ReactNode {
  const { title, isOpen, closeHref, openerId, children } = props

  return (
    <FocusedPanel label={title} isOpen={isOpen} className="mb-5 max-w-[32rem] rounded-[1.125rem]">
      <Card as="section">
        <div className="mb-3 flex items-center justify-between gap-4">
          <h2 className="text-lead">{title}</h2>
          {/* A full page load, since a form's error would otherwise keep the panel open. */}
          <a
            href={`${closeHref}#${openerId}`}
            onClick={loadEvenIfSamePage}
            className={buttonClass({ variant: 'quiet', size: 'small' })}
          >
            {t('Close')}
          </a>
        </div>
        {children}
      </Card>
    </FocusedPanel>
  )
}

/** An error keeps the panel open after Back, and browsers don't load a link that differs only in its fragment. */
function loadEvenIfSamePage({ currentTarget: link }: MouseEvent<HTMLAnchorElement>): void {
  if (link.search === location.search) link.search += link.search ? '&open=' : 'open='
}
