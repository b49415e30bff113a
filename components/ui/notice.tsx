import { CircleCheck, CircleX, Info, TriangleAlert } from 'lucide'
import type { ReactNode } from 'react'
import { cx } from './cx.ts'
import { Icon } from './icon.tsx'

const icons = { info: Info, success: CircleCheck, warning: TriangleAlert, error: CircleX }

type Props = {
  tone?: keyof typeof icons
  title?: ReactNode
  silent?: boolean
  first?: boolean
  children?: ReactNode
  className?: string
}

/**
 * A message box that says what happened and what to do next. Screen readers announce errors at once and other tones
 * politely. `silent` is for messages that are announced elsewhere. `first` focuses the notice when the page loads.
 */
export function Notice({ tone = 'info', title, silent = false, first = false, children, className }: Props): ReactNode {
  return (
    <div
      {...(first && { tabIndex: -1, autoFocus: true })}
      role={silent ? undefined : tone === 'error' ? 'alert' : 'status'}
      className={cx('notice', `notice-${tone}`, className)}
    >
      <Icon of={icons[tone]} size={20} />
      <div className="grid min-w-0 gap-1">
        {title ? <p className="font-semibold">{title}</p> : null}
        {children}
      </div>
    </div>
  )
}
