import type { ReactNode } from 'react'

/**
 * The buttons of a form in a card. They stay at the screen's lower edge while the form reaches below it, so that someone
 * who comes from an email sees that there is a step left. Their parent must not be a grid, whose row would hold them.
 * They don't stick while that parent shows a field outside them, or an open fold. So put a last checkbox or fold inside.
 */
export function StickyButtons({ children }: { children: ReactNode }): ReactNode {
  return <div className="sticky-buttons">{children}</div>
}
