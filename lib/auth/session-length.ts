export const sessionSeconds: number = 30 * 86_400
