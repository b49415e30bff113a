import type { ReactNode } from 'react'

/** Sends the browser’s time zone with a form, so that emails can show the guest’s own time. `TimeZoneScript` fills it in. */
export function TimeZoneField(): ReactNode {
  return <input type="hidden" name="timeZone" data-browser-zone />
}

// Not translated: a script.
const fillTimeZoneScript = `addEventListener('submit', ({ target }) => {
  const field = target.querySelector('[data-browser-zone]')
  if (field) field.value = Intl.DateTimeFormat().resolvedOptions().timeZone
}, true)`

/** Fills in `TimeZoneField` on submit. It is inline, so it also works before the page’s other scripts have loaded. */
export function TimeZoneScript({ nonce }: { nonce: string }): ReactNode {
  // Browsers hide the nonce attribute, which would cause a hydration warning.
  return (
    <script nonce={nonce} suppressHydrationWarning>
      {fillTimeZoneScript}
    </script>
  )
}
