import type { ReactNode } from 'react'
import { QrCode } from '#components/ui/qr-code.tsx'

/** The code that a host scans at the door with any phone camera. */
export function DoorCode({ address }: { address: string }): ReactNode {
  return (
    <section aria-labelledby="door-code" className="grid justify-items-center gap-2 text-center">
      <h2 id="door-code" className="font-semibold">
        Show this at the door
      </h2>
      <QrCode text={address} label="QR code for check-in" className="w-44 rounded-field" />
    </section>
  )
}
