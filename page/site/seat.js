// "Take a seat": choose a party, make its decisions and read the debrief.

export function seat() {
  return { async show() {}, assume() {} };
}
