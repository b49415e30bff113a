import type { ReactNode } from 'react'

// Not translated: code.
const script = `addEventListener('change', ({ target }) => {
  if (target.type === 'email' || target.inputMode === 'numeric') target.value = target.value.normalize('NFKC')
}, true)`

/** Turns a full-width ＠ and digits into plain ones, before the browser refuses to send the form. */
export function FullWidthInputScript({ nonce }: { nonce: string }): ReactNode {
  return (
    <script nonce={nonce} suppressHydrationWarning>
      {script}
    </script>
  )
}
