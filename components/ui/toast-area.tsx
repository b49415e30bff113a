'use client'

import { Toast } from '@base-ui/react/toast'
import { CircleCheck, X } from 'lucide'
import { type ReactNode, useEffect, useRef } from 'react'
import { t } from '#lib/translation/t'
import { Icon } from './icon.tsx'
import type { ToastMessage } from './toasts.ts'

/** Renders toasts. Loaded on demand. */
export default function ToastArea({ message }: { message: ToastMessage }): ReactNode {
  return (
    <Toast.Provider limit={2} timeout={6_000}>
      <ToastAdder message={message} />
      <Toast.Portal>
        <Toast.Viewport className="toasts" aria-label={t('Notifications')}>
          <VisibleToasts />
        </Toast.Viewport>
      </Toast.Portal>
    </Toast.Provider>
  )
}

function ToastAdder({ message }: { message: ToastMessage }): ReactNode {
  const { add } = Toast.useToastManager()
  const shown = useRef(0)
  useEffect(() => {
    if (shown.current === message.id) return
    shown.current = message.id
    add({ title: message.text })
  }, [message, add])
  return null
}

function VisibleToasts(): ReactNode {
  const { toasts } = Toast.useToastManager()
  return toasts.map((toast) => (
    <Toast.Root key={toast.id} toast={toast} className="toast" swipeDirection={['down', 'right']}>
      <Toast.Content className="toast-content">
        <Icon of={CircleCheck} size={20} />
        <Toast.Title render={<p />} className="min-w-0 font-semibold" />
        <Toast.Close aria-label={t('Close')} className="toast-close">
          <Icon of={X} />
        </Toast.Close>
      </Toast.Content>
    </Toast.Root>
  ))
}
