'use client'

import type { ComponentProps, ReactNode } from 'react'
import { useFormStatus } from 'react-dom'
import { BusyDots } from './busy-dots.tsx'
import { type ButtonStyle, buttonClass } from './button-class.ts'
import { cx } from './cx.ts'
import { useNativeSubmitPending } from './use-native-submit-pending.ts'
import { usePendingActionMark } from './use-pending-action-mark.ts'

export function SubmitButton({
  variant,
  size,
  wide,
  className,
  children,
  ...rest
}: ButtonStyle & Omit<ComponentProps<'button'>, 'type' | 'ref'>): ReactNode {
  const [button, leaving] = useNativeSubmitPending()
  const { pending, data } = useFormStatus()
  const mark = usePendingActionMark()
  const acting = pending && (!rest.name || data?.get(rest.name) === String(rest.value ?? ''))
  const busy = acting || leaving
  const classes = buttonClass({ variant, size, wide })
  return (
    <button type="submit" ref={button} aria-busy={busy} className={cx(classes, className)} {...mark} {...rest}>
      {children}
      <BusyDots on={busy} />
    </button>
  )
}
